# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/app
  SOURCES tst_apiclient.cpp tst_changewords.cpp tst_discovery.cpp tst_downtiming.cpp tst_facts.cpp tst_feedclient.cpp tst_layout.cpp tst_markrequests.cpp tst_models.cpp tst_plannedchange.cpp tst_recording.cpp tst_recoverydossier.cpp tst_reducer.cpp tst_securefeed.cpp tst_session.cpp tst_silence.cpp
    tst_offeredoperations.cpp tst_statement.cpp tst_topology.cpp
  LINK baton_console)
target_compile_definitions(tst_unit_app PRIVATE BATON_TEST_DATA="tests/data")

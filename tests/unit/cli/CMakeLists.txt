# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/cli
  SOURCES tst_arguments.cpp tst_binlogcommands.cpp tst_changecommands.cpp tst_checkflags.cpp tst_doctorcommand.cpp tst_frontdoor.cpp tst_grants.cpp tst_haproxykeys.cpp tst_historycommand.cpp tst_init.cpp tst_localservice.cpp tst_logcommands.cpp tst_manual.cpp tst_plantext.cpp tst_registration.cpp tst_storedfleet.cpp
    tst_verbschanges.cpp tst_verbsdrain.cpp tst_verbsservice.cpp tst_verbsstatus.cpp tst_drill.cpp tst_prepare.cpp
  LINK baton_cli baton_memoryfleet Qt6::Network)
target_compile_definitions(tst_unit_cli PRIVATE BATON_DOCS="resources/docs"
  BATON_TEST_DATA="tests/data")

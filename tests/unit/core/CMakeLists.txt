# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/core
  SOURCES tst_eventbus.cpp tst_listenaddress.cpp tst_mailbox.cpp tst_metrics.cpp tst_packetrows.cpp tst_process.cpp tst_routinework.cpp
    tst_serverconnection.cpp tst_servertls.cpp tst_sharedclock.cpp tst_systemlog.cpp tst_tlsfiles.cpp
    tst_workerpool.cpp
  LINK baton_core)
target_compile_definitions(tst_unit_core PRIVATE BATON_TEST_DATA="tests/data")

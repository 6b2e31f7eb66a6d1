# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/mysql
  SOURCES tst_accounts.cpp tst_answers.cpp tst_askahead.cpp tst_binlogserver.cpp tst_brokenanswers.cpp tst_channels.cpp tst_dialect.cpp tst_errantlogs.cpp tst_groups.cpp tst_heldrights.cpp tst_hungmaster.cpp tst_linksettings.cpp tst_linktls.cpp tst_logcoverage.cpp
    tst_logorder.cpp tst_logreader.cpp tst_logsearch.cpp tst_namedlinks.cpp tst_newerservers.cpp tst_probe.cpp tst_probequestions.cpp tst_recordedanswers.cpp tst_replicalists.cpp tst_restartstatements.cpp tst_resultset.cpp tst_servererror.cpp tst_servers.cpp tst_statements.cpp tst_variables.cpp
  ALONE tst_namedlinks.cpp tst_statements.cpp
  LINK baton_mysql baton_memoryfleet)
target_compile_definitions(tst_unit_mysql PRIVATE
  BATON_TEST_DATA="tests/data"
  BATON_RECORDED="tests/unit/mysql/recorded"
  BATON_SERVERS_DOCUMENT="resources/docs/developers/dialects.md")

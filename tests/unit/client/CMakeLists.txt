# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/client
  SOURCES tst_client.cpp tst_clientarguments.cpp tst_clientcommands.cpp tst_commandrows.cpp tst_comparison.cpp
    tst_comparecommand.cpp tst_clientwords.cpp tst_advisedcommands.cpp
  ALONE tst_clientcommands.cpp
  LINK baton_client baton_cli)
target_compile_definitions(tst_unit_client PRIVATE BATON_DOCS="resources/docs" BATON_TEST_DATA="tests/data")

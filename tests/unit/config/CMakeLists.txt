# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/config
  SOURCES
    tst_accountresolver.cpp
    tst_adjustments.cpp
    tst_effects.cpp
    tst_goexpressions.cpp
    tst_jsonreader.cpp
    tst_listenercheck.cpp
    tst_literals.cpp
    tst_loginfile.cpp
    tst_oddfiles.cpp
    tst_policysettings.cpp
    tst_reload.cpp
    tst_secrets.cpp
    tst_servertlscheck.cpp
    tst_settings.cpp
    tst_slowreading.cpp
    tst_sqlitefile.cpp
    tst_values.cpp
    tst_variables.cpp
    tst_durabilitysettings.cpp
  LINK baton_config)
target_compile_definitions(tst_unit_config PRIVATE BATON_TEST_DATA="tests/data")

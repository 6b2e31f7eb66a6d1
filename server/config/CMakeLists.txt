# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_library(baton_config
  SOURCES
    accountresolver.cpp
    reading/adjust.cpp
    checks/checkcompany.cpp
    checks/checkvalues.cpp
    commonsettings.cpp
    credentials.cpp
    keys/effects.cpp
    keys/forkkeys.cpp
    fillpolicy.cpp
    checks/goexpressions.cpp
    hostfilters.cpp
    reading/jsonreader.cpp
    checks/listenercheck.cpp
    reading/literals.cpp
    loginfile.cpp
    logrules.cpp
    proxysettings.cpp
    reading/readfile.cpp
    reload.cpp
    keys/rowspeople.cpp
    keys/rowsrecovery.cpp
    keys/rowsservice.cpp
    checks/servertlscheck.cpp
    settings.cpp
    keys/settingsrows.cpp
    keys/settingstext.cpp
    checks/shownvalue.cpp
    reading/slowreading.cpp
    reading/sqlitefile.cpp
    reading/textfile.cpp
    checks/valuerules.cpp
    reading/variables.cpp
    webhooksettings.cpp
  LINK baton_model baton_core)
pkg_check_modules(CRYPT REQUIRED IMPORTED_TARGET libxcrypt>=4.3)
target_link_libraries(baton_config PRIVATE PkgConfig::CRYPT)
foreach(feature RAFT ZOOKEEPER)
  if(NOT BATON_${feature})
    target_compile_definitions(baton_config PRIVATE BATON_NO_${feature})
  endif()
endforeach()

# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_library(baton_config
  SOURCES
    accountresolver.cpp
    adjust.cpp
    checkcompany.cpp
    checkvalues.cpp
    commonsettings.cpp
    credentials.cpp
    effects.cpp
    fillpolicy.cpp
    goexpressions.cpp
    hostfilters.cpp
    jsonreader.cpp
    listenercheck.cpp
    literals.cpp
    logrules.cpp
    proxysettings.cpp
    readfile.cpp
    reload.cpp
    rowspeople.cpp
    rowsrecovery.cpp
    rowsservice.cpp
    servertlscheck.cpp
    settings.cpp
    settingsrows.cpp
    settingstext.cpp
    shownvalue.cpp
    slowreading.cpp
    sqlitefile.cpp
    textfile.cpp
    valuerules.cpp
    variables.cpp
    webhooksettings.cpp
  LINK baton_model baton_core)
foreach(feature RAFT ZOOKEEPER)
  if(NOT BATON_${feature})
    target_compile_definitions(baton_config PRIVATE BATON_NO_${feature})
  endif()
endforeach()

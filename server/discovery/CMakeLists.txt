# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_library(baton_discovery
  SOURCES
    connectionmonitor.cpp
    customqueries.cpp
    customqueryrunner.cpp
    discoveryhints.cpp
    electedprimary.cpp
    fleetstate.cpp
    hostnameresolver.cpp
    knownservers.cpp
    probediagnosis.cpp
    lagquery.cpp
    leftoverlink.cpp
    metadata.cpp
    namelookup.cpp
    observing.cpp
    oneserver.cpp
    pace.cpp
    probenetwork.cpp
    probeworkers.cpp
    probing.cpp
    servernames.cpp
    survey.cpp
    watch.cpp
    watchanswers.cpp
    watchprobing.cpp
  LINK baton_mysql baton_store)

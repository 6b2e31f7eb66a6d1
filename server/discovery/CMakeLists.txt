# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_library(baton_discovery
  SOURCES
    probes/connectionmonitor.cpp
    queries/customqueries.cpp
    queries/customqueryrunner.cpp
    discoveryhints.cpp
    electedprimary.cpp
    fleetstate.cpp
    names/hostnameresolver.cpp
    knownservers.cpp
    probes/probediagnosis.cpp
    queries/lagquery.cpp
    leftoverlink.cpp
    queries/metadata.cpp
    names/namelookup.cpp
    probes/observing.cpp
    names/oneserver.cpp
    probes/pace.cpp
    probes/probenetwork.cpp
    probes/probeworkers.cpp
    probes/probing.cpp
    names/servernames.cpp
    snapshotmaker.cpp survey.cpp
    watch.cpp
    watchanswers.cpp
    watchprobing.cpp
  LINK baton_mysql baton_store)

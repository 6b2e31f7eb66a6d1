# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_library(baton_mysql
  SOURCES
    binlogserver.cpp
    configreader.cpp
    dialect.cpp
    dialectrows.cpp
    errantlogs.cpp
    grants.cpp
    galerareader.cpp
    groupreader.cpp
    heldrights.cpp
    lastaddress.cpp link.cpp
    linksettings.cpp
    logcoverage.cpp
    logorder.cpp
    logreader.cpp
    logsearch.cpp
    localfault.cpp
    waitingconnect.cpp
    portprobe.cpp
    positionwait.cpp
    probereader.cpp
    probescript.cpp
    remedies.cpp
    replicationreader.cpp
    restartstatements.cpp
    resultset.cpp
    servererror.cpp
  LINK baton_core baton_config PkgConfig::MARIADB)

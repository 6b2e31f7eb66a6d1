# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_library(baton_mysql
  SOURCES
    probe/binlogserver.cpp
    probe/configreader.cpp
    dialect.cpp
    dialectrows.cpp
    logs/errantlogs.cpp
    grants.cpp
    probe/filterreader.cpp
    probe/galerareader.cpp
    probe/groupreader.cpp
    heldrights.cpp
    connection/addressbook.cpp
    connection/lastaddress.cpp connection/link.cpp
    linksettings.cpp
    logs/logcoverage.cpp
    logs/logorder.cpp
    logs/logreader.cpp
    logs/logsearch.cpp
    connection/localfault.cpp
    connection/waitingconnect.cpp
    connection/portprobe.cpp
    connection/route.cpp
    positionwait.cpp
    probe/probereader.cpp
    probe/probescript.cpp
    remedies.cpp
    probe/replicationreader.cpp
    restartstatements.cpp
    resultset.cpp
    servererror.cpp
  LINK baton_core baton_config PkgConfig::MARIADB)

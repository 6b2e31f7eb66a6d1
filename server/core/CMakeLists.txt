# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_library(baton_core
  SOURCES childprocess.cpp clock.cpp listenaddress.cpp log.cpp metrics.cpp owndatabase.cpp packetrows.cpp printedoutput.cpp process.cpp randomtoken.cpp routinework.cpp
    serverconnection.cpp servertls.cpp syncedfile.cpp systemlog.cpp systemuser.cpp tlsrequirements.cpp tlsfiles.cpp
    tlsprobe.cpp tlsexplainer.cpp wakeup.cpp workerpool.cpp
  LINK baton_model Qt6::Network Qt6::Sql)
# No header of this folder includes these two.
target_link_libraries(baton_core PRIVATE PkgConfig::MARIADB PkgConfig::OPENSSL)

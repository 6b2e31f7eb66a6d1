# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_library(baton_publishing
  SOURCES
    applicationroute.cpp
    connectionerrors.cpp
    consul.cpp
    destinations.cpp
    destinationsync.cpp
    etcd.cpp
    eventtext.cpp
    haproxy.cpp
    haproxyagent.cpp
    haproxyreaders.cpp
    haproxyrelay.cpp
    haproxysessions.cpp
    haproxysocket.cpp
    haproxytraffic.cpp
    hostlookups.cpp
    jsonendpoint.cpp
    keyvaluestore.cpp
    proxysql.cpp
    proxysqladmin.cpp
    proxysqlhostgroups.cpp
    proxysqlservers.cpp
    proxysqltraffic.cpp
    servernameindex.cpp
    webhook.cpp
    webhookformats.cpp
  LINK baton_config baton_mysql Qt6::Network)
if(BATON_ZOOKEEPER)
  find_library(ZOOKEEPER_LIBRARY zookeeper_mt)
  if(NOT ZOOKEEPER_LIBRARY)
    message(FATAL_ERROR "The ZooKeeper C client (libzookeeper_mt) is needed. Install it, or configure with -DBATON_ZOOKEEPER=OFF.")
  endif()
  target_sources(baton_publishing PRIVATE zookeeper.cpp)
  target_link_libraries(baton_publishing PRIVATE ${ZOOKEEPER_LIBRARY})
else()
  target_compile_definitions(baton_publishing PRIVATE BATON_NO_ZOOKEEPER)
endif()

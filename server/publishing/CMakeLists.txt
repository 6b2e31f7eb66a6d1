# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
find_library(ZOOKEEPER_LIBRARY zookeeper_mt REQUIRED)
baton_add_library(baton_publishing
  SOURCES
    consul.cpp
    destinations.cpp
    destinationsync.cpp
    etcd.cpp
    haproxy.cpp
    haproxyagent.cpp
    jsonendpoint.cpp
    keyvaluestore.cpp
    proxysql.cpp
    webhook.cpp
    zookeeper.cpp
  ALONE zookeeper.cpp
  LINK baton_config baton_mysql Qt6::Network)
target_link_libraries(baton_publishing PRIVATE ${ZOOKEEPER_LIBRARY})

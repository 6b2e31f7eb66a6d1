# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
set(CMAKE_AUTOMOC ON)
add_subdirectory(edge)
baton_add_library(baton_api
  SOURCES
    accessguard.cpp
    accessoptions.cpp
    api.cpp
    certificateguard.cpp
    detailsjson.cpp
    failurelimit.cpp
    feedhub.cpp
    feedsession.cpp
    feedsource.cpp
    fleettext.cpp
    fragments.cpp
    handlers_changes.cpp
    handlers_cluster.cpp
    handlers_acknowledgement.cpp handlers_groups.cpp handlers_instance.cpp handlers_marks.cpp markhandling.cpp
    markjson.cpp
    handlers_insight.cpp
    handlers_node.cpp
    handlers_metrics.cpp
    handlers_raft.cpp
    handlers_record.cpp
    handlers_recovery.cpp
    handlers_replication.cpp
    handlers_service.cpp
    handlers_web.cpp
    httpservice.cpp
    leaderproxy.cpp
    limitedlog.cpp
    listenertls.cpp
    openapi.cpp
    prometheustext.cpp
    recordjson.cpp
    recoveryboard.cpp
    reply.cpp
    router.cpp
    sites.cpp
  LINK baton_edge baton_ha baton_usecases)
pkg_check_modules(PROMETHEUS REQUIRED IMPORTED_TARGET prometheus-cpp-core)
target_link_libraries(baton_api PRIVATE PkgConfig::PROMETHEUS)

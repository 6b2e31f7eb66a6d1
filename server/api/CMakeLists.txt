# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
set(CMAKE_AUTOMOC ON)
add_subdirectory(edge)
baton_add_library(baton_api
  SOURCES
    auth/accessguard.cpp
    auth/accessoptions.cpp
    api.cpp
    auth/certificateguard.cpp
    auth/failurelimit.cpp
    feed/feedhub.cpp
    feed/feedsession.cpp
    feed/feedsource.cpp
    format/fleettext.cpp
    format/fragments.cpp
    handlers/handlers_changes.cpp
    handlers/handlers_cluster.cpp
    handlers/handlers_acknowledgement.cpp handlers/handlers_groups.cpp handlers/handlers_instance.cpp handlers/handlers_marks.cpp handlers/markhandling.cpp
    handlers/handlers_insight.cpp
    handlers/handlers_jobs.cpp
    handlers/handlers_drains.cpp
    handlers/handlers_pauses.cpp
    handlers/handlers_node.cpp
    handlers/handlers_metrics.cpp
    handlers/handlers_raft.cpp
    handlers/handlers_record.cpp
    handlers/handlers_recovery.cpp
    handlers/handlers_replication.cpp
    handlers/handlers_service.cpp
    handlers/handlers_web.cpp
    httpservice.cpp
    leaderproxy.cpp
    limitedlog.cpp
    listenertls.cpp
    format/openapi.cpp
    format/prometheustext.cpp
    feed/planboard.cpp
    feed/recoveryboard.cpp
    reply.cpp
    router.cpp
    auth/sites.cpp
    auth/personallogins.cpp
  LINK baton_edge baton_ha baton_usecases)

# The web page, under :/web/. It shares the console's texts and translations of what the service reports.
file(GLOB web_files CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/resources/web/*.js)
foreach(file resources/web/index.html resources/web/style.css resources/web/icon.svg
    qml/texts/Plans.qml
    translations/web.tsv translations/service.tsv translations/verdicts.tsv translations/baton_zh_CN.ts translations/baton_zh_TW.ts)
  list(APPEND web_files ${PROJECT_SOURCE_DIR}/${file})
endforeach()
foreach(file ${web_files})
  cmake_path(GET file FILENAME name)
  set_source_files_properties(${file} PROPERTIES QT_RESOURCE_ALIAS ${name})
endforeach()
qt_add_resources(baton_api baton_web PREFIX /web FILES ${web_files})

pkg_check_modules(PROMETHEUS REQUIRED IMPORTED_TARGET prometheus-cpp-core)
target_link_libraries(baton_api PRIVATE PkgConfig::PROMETHEUS)

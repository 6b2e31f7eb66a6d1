# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The console's C++ half: the QML module Baton (README.md), and the program.
set(CMAKE_AUTOMOC ON)
baton_add_library(baton_console
  SOURCES
    api/apiclient.cpp
    commandline.cpp console.cpp
    demo/demochanges.cpp demo/demofeed.cpp demo/demofleet.cpp demo/demoinsight.cpp demo/demomarks.cpp demo/demomessages.cpp demo/demomoves.cpp demo/demoreadiness.cpp demo/demoscenes.cpp
    demo/demodrains.cpp demo/demoscript.cpp demo/demoservice.cpp
    desktop/keyring.cpp
    draw/overview.cpp draw/sheet.cpp
    feed/address.cpp feed/feed.h feed/feedclient.cpp feed/trust.cpp
    layout/edges.cpp layout/plannedtree.cpp layout/treelayout.cpp
    models/alarms.cpp models/clustersmodel.cpp models/edgesmodel.cpp models/factroles.cpp models/findingsmodel.cpp models/foreignchange.cpp
    models/latesttakeover.cpp models/polledmodel.cpp models/problemsmodel.cpp models/servicelists.cpp models/timetravel.cpp
    models/recoveriesmodel.cpp models/searchmodel.cpp models/serverdetails.cpp models/shownservers.cpp models/storemodel.cpp
    models/topologymodel.cpp
    session/destinations.cpp session/discovery.cpp session/downloads.cpp session/downtiming.cpp session/drawingfiles.cpp
    session/languages.cpp session/markrequests.cpp
    session/plannedchange.cpp session/preferences.cpp session/recoverydossier.cpp session/serverquestion.cpp session/serverrequests.cpp
    session/servicenodes.cpp session/session.cpp session/tagging.cpp
    state/clustersummary.cpp state/digest.cpp state/fleetstate.cpp state/statewriter.cpp state/knownplan.cpp state/reading.cpp state/reducer.cpp
    state/serverfacts.cpp state/silence.cpp state/span.cpp state/store.cpp state/words.h
  ALONE demo/demoreadiness.cpp models/foreignchange.cpp state/silence.cpp
  LINK baton_model Qt6::Gui Qt6::Network Qt6::Qml Qt6::Quick Qt6::Svg Qt6::WebSockets qt6keychain)
qt_add_qml_module(baton_console
  URI Baton
  VERSION 1.0
  DEPENDENCIES QtQuick
  NO_PLUGIN
  RESOURCE_PREFIX /qt/qml
  OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/qml_modules/Baton)
# The registration that qt_add_qml_module writes includes headers by their bare names.
target_include_directories(baton_console PRIVATE draw models session state)

# All of the program but main(), so that tests/console/driver runs the same code.
qt_add_library(baton_program STATIC desktop/desktop.cpp program.cpp)
target_link_libraries(baton_program PUBLIC baton_console baton_ui Qt6::DBus Qt6::Quick Qt6::QuickControls2)
target_compile_definitions(baton_program PRIVATE BATON_VERSION="${PROJECT_VERSION}")
target_precompile_headers(baton_program REUSE_FROM baton_pch)

qt_add_executable(baton-console main.cpp)
target_link_libraries(baton-console PRIVATE baton_program)
target_precompile_headers(baton-console REUSE_FROM baton_pch)

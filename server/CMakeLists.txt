# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
# Inside the server, includes run one way: core, config → store, mysql → discovery, publishing → ha → steps → plans
# → recovery → usecases → background, api, cli → agents → main.
foreach(room core config store mysql discovery publishing ha steps plans recovery usecases background api cli client agents)
  add_subdirectory(${room})
endforeach()

baton_add_library(baton_service
  SOURCES service.cpp wiring/backgroundtasks.cpp wiring/drainparts.cpp wiring/repairparts.cpp wiring/configurationreader.cpp wiring/options.cpp wiring/reload.cpp wiring/services.cpp
  LINK baton_agents baton_background baton_api baton_config)

add_executable(baton main.cpp)
target_link_libraries(baton PRIVATE baton_flags baton_cli baton_client baton_service PkgConfig::OPENSSL)
target_compile_definitions(baton PRIVATE BATON_VERSION="${PROJECT_VERSION}")

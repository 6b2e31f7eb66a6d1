# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Programs that make up input and check what must hold for all of it (libFuzzer; preset `fuzz`, `./dev fuzz`). Nothing
# but the rooms they need is built with them.

set(CMAKE_AUTOMOC ON)

# baton_add_fuzz(NAME SOURCES file... LINK target...): the program fuzz_NAME.
function(baton_add_fuzz name)
  cmake_parse_arguments(PARSE_ARGV 1 ARG "" "" "SOURCES;LINK")
  add_executable(fuzz_${name} ${ARG_SOURCES})
  target_link_libraries(fuzz_${name} PRIVATE baton_flags Qt6::Core ${ARG_LINK})
  target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
  target_precompile_headers(fuzz_${name} REUSE_FROM baton_pch)
endfunction()

baton_add_fuzz(config SOURCES config.cpp LINK baton_config)
baton_add_fuzz(coordinates SOURCES coordinates.cpp LINK baton_model)
baton_add_fuzz(gtidset SOURCES gtidset.cpp LINK baton_model)
baton_add_fuzz(http SOURCES http.cpp ${PROJECT_SOURCE_DIR}/server/api/router.cpp LINK baton_edge)
baton_add_fuzz(json SOURCES json.cpp LINK baton_model)
baton_add_fuzz(mariadbgtid SOURCES mariadbgtid.cpp LINK baton_model)
baton_add_fuzz(resultsets SOURCES resultsets.cpp LINK baton_mysql)
baton_add_fuzz(versions SOURCES versions.cpp LINK baton_mysql)
baton_add_fuzz(websocket LINK baton_edge
  SOURCES websocket.cpp ${PROJECT_SOURCE_DIR}/server/api/feed/feedhub.cpp ${PROJECT_SOURCE_DIR}/server/api/feed/feedsession.cpp)

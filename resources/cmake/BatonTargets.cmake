# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# How a room becomes a target. A room is a folder; its links are its permission to include (tests/lint/layers.py checks
# the same from the includes).

if(CMAKE_CXX_COMPILER_LAUNCHER MATCHES "ccache" AND CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  string(APPEND CMAKE_CXX_FLAGS " -fpch-preprocess") # ccache needs it for precompiled headers
endif()

# Options every target of ours is built with.
add_library(baton_flags INTERFACE)
target_compile_options(baton_flags INTERFACE -Wall -Wextra -Wpedantic -Wshadow -Wnon-virtual-dtor)
# At level 2, GCC reports the initializer list in `a ? QList{b} : c`, which is safe.
target_compile_options(baton_flags INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wdangling-pointer=1>)
if(BATON_JOIN) # takes what is in a source's anonymous namespace for a header's
  target_compile_options(baton_flags INTERFACE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
endif()
if(BATON_WERROR)
  target_compile_options(baton_flags INTERFACE -Werror)
endif()
target_compile_definitions(baton_flags INTERFACE
  QT_NO_CAST_FROM_ASCII QT_NO_CAST_TO_ASCII QT_NO_URL_CAST_FROM_STRING QT_NO_CAST_FROM_BYTEARRAY
  QT_NO_KEYWORDS QT_NO_FOREACH QT_DISABLE_DEPRECATED_BEFORE=0x060400)
if(Qt6_VERSION VERSION_GREATER_EQUAL 6.5) # what later versions deprecate may have no replacement in 6.4
  target_compile_definitions(baton_flags INTERFACE QT_WARN_DEPRECATED_UP_TO=0x060400)
endif()
target_include_directories(baton_flags INTERFACE ${PROJECT_SOURCE_DIR})
if(BATON_SANITIZE STREQUAL "address")
  target_compile_options(baton_flags INTERFACE -fsanitize=address,undefined -fno-omit-frame-pointer)
  # A place of its own in memory: a million relocations at every start otherwise, and scenarios start many commands.
  target_link_options(baton_flags INTERFACE -fsanitize=address,undefined -no-pie)
elseif(BATON_SANITIZE STREQUAL "thread")
  # With GCC's runtime library: clang's (14 and 16) aborts when a QProcess begins. That one reads DWARF up to version 4.
  target_compile_options(baton_flags INTERFACE -fsanitize=thread -fno-omit-frame-pointer -gdwarf-4)
  target_link_libraries(baton_flags INTERFACE tsan)
elseif(BATON_SANITIZE STREQUAL "fuzzer")
  target_compile_options(baton_flags INTERFACE -fsanitize=fuzzer-no-link,address,undefined -fno-sanitize-recover=undefined)
  target_link_options(baton_flags INTERFACE -fsanitize=address,undefined)
endif()

# One precompiled header for all rooms: Qt Core and the common standard headers. Tests have the same without
# optimisation, which compiles a quarter faster; sanitizers build nothing else.
set(baton_pch_for_tests baton_pch_tests)
if(BATON_SANITIZE)
  set(baton_pch_for_tests baton_pch)
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  # CMake names the header itself too, by a path that ccache does not take relative: no clone could use what it has of another.
  set(CMAKE_CXX_COMPILE_OPTIONS_USE_PCH -Xclang -include-pch -Xclang <PCH_FILE>)
endif()
file(WRITE ${CMAKE_BINARY_DIR}/baton_pch.cpp "")
set(baton_pch_headers
  <QtCore/QtCore> <algorithm> <array> <chrono> <functional> <memory> <mutex> <optional> <string> <thread> <variant> <vector>)
foreach(pch baton_pch baton_pch_tests)
  add_library(${pch} STATIC EXCLUDE_FROM_ALL ${CMAKE_BINARY_DIR}/baton_pch.cpp)
  target_link_libraries(${pch} PUBLIC baton_flags Qt6::Core)
  target_precompile_headers(${pch} PRIVATE ${baton_pch_headers})
endforeach()
target_compile_options(baton_pch_tests PRIVATE -O0)

# What ccache takes for the precompiled header's identity (CCACHE_PCH_EXTSUM): hashing 220 MB for each source costs a third of a
# build, and nearly all of one that is cached. It holds nothing but these headers, so their contents and the compiler tell.
get_target_property(baton_qt_folders Qt6::Core INTERFACE_INCLUDE_DIRECTORIES)
list(TRANSFORM baton_qt_folders APPEND /*.h)
file(GLOB baton_qt_headers ${baton_qt_folders})
set(baton_pch_identity "${baton_pch_headers} ${CMAKE_CXX_COMPILER_ID} ${CMAKE_CXX_COMPILER_VERSION}")
foreach(header ${baton_qt_headers})
  file(SHA256 ${header} hash)
  string(APPEND baton_pch_identity " ${hash}")
endforeach()
string(SHA256 baton_pch_identity "${baton_pch_identity}")
foreach(pch baton_pch baton_pch_tests)
  foreach(ending gch pch)
    file(WRITE ${CMAKE_BINARY_DIR}/CMakeFiles/${pch}.dir/cmake_pch.hxx.${ending}.sum ${baton_pch_identity})
  endforeach()
endforeach()

# baton_joined(NAME OUT SOURCES file... ALONE file...): with BATON_JOIN, up to 32 sources are compiled as one; what headers cost
# each of them is a good third of a build. Those of one target therefore share their anonymous namespaces; a source named as ALONE
# keeps its own. CMake's own unity build names the sources by absolute paths, so that no clone could use what ccache has of another.
function(baton_joined name out)
  cmake_parse_arguments(PARSE_ARGV 2 ARG "" "" "SOURCES;ALONE")
  set(together ${ARG_SOURCES})
  list(FILTER together INCLUDE REGEX "\\.cpp$")
  if(ARG_ALONE)
    list(REMOVE_ITEM together ${ARG_ALONE})
  endif()
  set(parts)
  list(LENGTH together left)
  if(NOT BATON_JOIN OR left LESS 2)
    set(${out} ${ARG_SOURCES} PARENT_SCOPE)
    return()
  endif()
  while(together)
    list(SUBLIST together 0 32 some)
    list(REMOVE_ITEM together ${some})
    set(text)
    foreach(source ${some})
      file(REAL_PATH ${source} path)
      file(RELATIVE_PATH path ${PROJECT_SOURCE_DIR} ${path})
      string(APPEND text "#include \"${path}\"\n")
    endforeach()
    list(LENGTH parts number)
    set(part ${CMAKE_CURRENT_BINARY_DIR}/${name}_part${number}.cpp)
    file(CONFIGURE OUTPUT ${part} CONTENT "${text}" @ONLY)
    set_source_files_properties(${part} PROPERTIES SKIP_AUTOMOC ON)
    set_source_files_properties(${some} PROPERTIES HEADER_FILE_ONLY ON) # for moc, and for those who look at the target
    list(APPEND parts ${part})
  endwhile()
  set(${out} ${ARG_SOURCES} ${parts} PARENT_SCOPE)
endfunction()

# baton_add_library(NAME SOURCES file... [ALONE file...] LINK target...): a static library from the folder it is called in.
function(baton_add_library name)
  cmake_parse_arguments(PARSE_ARGV 1 ARG "" "" "SOURCES;ALONE;LINK")
  baton_joined(${name} sources SOURCES ${ARG_SOURCES} ALONE ${ARG_ALONE})
  add_library(${name} STATIC ${sources})
  target_link_libraries(${name} PUBLIC baton_flags Qt6::Core ${ARG_LINK})
  target_precompile_headers(${name} REUSE_FROM baton_pch)
endfunction()

# baton_add_test(ROOM [OPTIMISED] [PARTS n] SOURCES file... [ALONE file...] LINK target...): one test binary per room, registered as ROOM with
# ctest; with PARTS as ROOM/0, ROOM/1..., each with some of the classes, so that a long one runs beside itself. Test classes
# register themselves (tests/support/testmain.h). The label is the first part of the room's name, and the target tests_LABEL
# builds every room of a label. Tests run in the repository's root and name their data from there, so that their objects are the
# same for every clone. OPTIMISED is for tests that compute for long: the linker takes a test's inline functions for the rooms, too.
function(baton_add_test room)
  cmake_parse_arguments(PARSE_ARGV 1 ARG "OPTIMISED" "LABEL;PARTS" "SOURCES;ALONE;LINK")
  string(REPLACE "/" "_" target tst_${room})
  if(NOT ARG_LABEL)
    string(REGEX REPLACE "/.*" "" ARG_LABEL ${room})
  endif()
  baton_joined(${target} sources SOURCES ${ARG_SOURCES} ${PROJECT_SOURCE_DIR}/tests/support/testmain.cpp
    ALONE ${ARG_ALONE} ${PROJECT_SOURCE_DIR}/tests/support/testmain.cpp)
  # AUTOMOC has moc read every header that a test includes, which changes nothing and was a quarter of a build.
  foreach(source ${ARG_SOURCES})
    cmake_path(GET source STEM name)
    if(name MATCHES "^tst_")
      file(REAL_PATH ${source} path)
      set(moc ${CMAKE_CURRENT_BINARY_DIR}/moc/${name}.moc)
      add_custom_command(OUTPUT ${moc} COMMAND Qt6::moc ${path} -o ${moc} DEPENDS ${path} VERBATIM)
      list(APPEND sources ${moc})
    endif()
  endforeach()
  if(BATON_SANITIZE STREQUAL "thread")
    list(APPEND sources ${PROJECT_SOURCE_DIR}/tests/support/qtundertsan.cpp)
  endif()
  add_executable(${target} ${sources})
  target_include_directories(${target} PRIVATE ${CMAKE_CURRENT_BINARY_DIR}/moc)
  target_link_libraries(${target} PRIVATE baton_flags Qt6::Core Qt6::Test baton_virtualtime ${ARG_LINK})
  if(ARG_OPTIMISED)
    target_precompile_headers(${target} REUSE_FROM baton_pch)
  else()
    target_compile_options(${target} PRIVATE -O0)
    target_precompile_headers(${target} REUSE_FROM ${baton_pch_for_tests})
  endif()
  if(NOT TARGET tests_${ARG_LABEL})
    add_custom_target(tests_${ARG_LABEL})
  endif()
  add_dependencies(tests_${ARG_LABEL} ${target})
  set(names ${room})
  if(ARG_PARTS)
    math(EXPR last "${ARG_PARTS} - 1")
    set(names)
    foreach(part RANGE ${last})
      list(APPEND names ${room}/${part})
    endforeach()
  endif()
  set(hang_limit 1200)
  if(BATON_SANITIZE OR CMAKE_CROSSCOMPILING)
    set(hang_limit 3600)
  endif()
  # Qt Test 6.4 can count all rows of a function against its limit, which is five minutes by default.
  math(EXPR function_limit_ms "${hang_limit} * 750")
  set(environment QT_QPA_PLATFORM=offscreen BATON_BIN=${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/baton QTEST_FUNCTION_TIMEOUT=${function_limit_ms})
  foreach(name ${names})
    add_test(NAME ${name} COMMAND ${target} WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
    string(REGEX MATCH "[0-9]+$" part ${name})
    set(share "BATON_TEST_PARTS=${ARG_PARTS};BATON_TEST_PART=${part}")
    set_tests_properties(${name} PROPERTIES LABELS ${ARG_LABEL} TIMEOUT ${hang_limit} ENVIRONMENT "${environment};${share}")
  endforeach()
endfunction()

# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
cmake_minimum_required(VERSION 4.4)
project(baton VERSION 0.12.0 LANGUAGES C CXX)

set(BATON_SANITIZE "" CACHE STRING "Sanitizers to build with: address, thread or fuzzer (clang); empty for none")
option(BATON_WERROR "Treat warnings as errors" OFF)
option(BATON_JOIN "Compile several sources as one (resources/cmake/BatonTargets.cmake)" ON)
option(BATON_TESTS "Build the tests" ON)
option(BATON_CONSOLE "Build the desktop console (needs Qt Quick and QtKeychain)" ON)
option(BATON_RAFT "Support RaftEnabled (needs libraft)" ON)
option(BATON_ZOOKEEPER "Support ZkAddress (needs the ZooKeeper C client)" ON)

include(resources/cmake/Toolchain.cmake)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/bin)
if(CMAKE_INSTALL_PREFIX_INITIALIZED_TO_DEFAULT) # where packages go
  set_property(CACHE CMAKE_INSTALL_PREFIX PROPERTY VALUE /usr)
endif()

find_package(Qt6 6.4 REQUIRED COMPONENTS Core HttpServer Network Sql WebSockets)
include(resources/cmake/CheckSqlDriver.cmake)
find_package(PkgConfig REQUIRED)
pkg_check_modules(MARIADB REQUIRED IMPORTED_TARGET libmariadb)
pkg_check_modules(OPENSSL REQUIRED IMPORTED_TARGET openssl)
find_package(ZLIB REQUIRED)

include(resources/cmake/BatonTargets.cmake)

add_subdirectory(model)
if(BATON_SANITIZE STREQUAL "fuzzer") # the fuzzers need Clang, so only the code that they test is built
  foreach(folder server/core server/config server/mysql server/api/edge tests/fuzz)
    add_subdirectory(${folder})
  endforeach()
  return()
endif()
add_subdirectory(server)
if(BATON_CONSOLE)
  find_package(Qt6 6.4 COMPONENTS DBus Gui Qml Quick QuickControls2 Svg)
  find_package(Qt6Keychain)
  if(NOT Qt6_FOUND OR NOT Qt6Keychain_FOUND)
    message(FATAL_ERROR "The console needs Qt Quick, Qt SVG and QtKeychain. Install them, or configure with -DBATON_CONSOLE=OFF.")
  endif()
  add_subdirectory(qml)
  add_subdirectory(app)
endif()
if(BATON_TESTS)
  find_package(Qt6 6.4 REQUIRED COMPONENTS Test)
  # Without the two folders that Qt adds for QFINDTESTDATA: these absolute paths would keep clones elsewhere from using
  # what ccache has of the tests.
  set_property(TARGET Qt6::Test PROPERTY INTERFACE_COMPILE_DEFINITIONS QT_TESTLIB_LIB)
  enable_testing()
  add_subdirectory(tests)
endif()
if(NOT BATON_SANITIZE) # sanitizer builds are not installed
  add_subdirectory(resources/packaging)
endif()
include(resources/cmake/CompileCommands.cmake)

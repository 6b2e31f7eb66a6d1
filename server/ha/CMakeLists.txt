# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Versions before 0.17.1, Debian 12's own among them, can lose a committed entry. Linked statically, so that the package installs without
# backports and never runs with that one.
pkg_check_modules(RAFT raft>=0.17.1)
if(NOT RAFT_FOUND)
  message(FATAL_ERROR "libraft 0.17.1 or later is needed. On Debian 12 ./dev build installs it from bookworm-backports.")
endif()
pkg_check_modules(RAFT_NEEDS REQUIRED IMPORTED_TARGET libuv liblz4)
find_library(RAFT_ARCHIVE libraft.a HINTS ${RAFT_LIBDIR} REQUIRED)
add_library(baton_raftengine STATIC raftengine.c)
target_include_directories(baton_raftengine PRIVATE ${PROJECT_SOURCE_DIR})
target_include_directories(baton_raftengine SYSTEM PRIVATE ${RAFT_INCLUDE_DIRS})
target_compile_options(baton_raftengine PRIVATE -Wall -Wextra -Wshadow $<$<BOOL:${BATON_WERROR}>:-Werror>)
target_link_libraries(baton_raftengine PRIVATE ${RAFT_ARCHIVE} PkgConfig::RAFT_NEEDS)

baton_add_library(baton_ha
  SOURCES
    backendlease.cpp
    leadership.cpp
    raftapplier.cpp
    raftentries.cpp
    raftfolder.cpp
    raftgreeting.cpp
    raftleadership.cpp
    raftloop.cpp
    raftnetwork.cpp
    raftnode.cpp
    raftroster.cpp
  LINK baton_store)
target_link_libraries(baton_ha PRIVATE baton_raftengine)

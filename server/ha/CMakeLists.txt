# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later

if(BATON_RAFT)
  # raftengine.c depends on internals of libraft, and has been tested with no version before this one.
  pkg_check_modules(RAFT raft>=0.22.1)
  if(NOT RAFT_FOUND)
    message(FATAL_ERROR "libraft 0.22.1 or later is needed (Debian 12 has it in bookworm-backports). "
      "Install it, or configure with -DBATON_RAFT=OFF.")
  endif()
  pkg_check_modules(RAFT_NEEDS REQUIRED IMPORTED_TARGET libuv liblz4)
  # The static library if there is one: the package then installs without backports, and never runs with Debian 12's own libraft,
  # which can lose a committed entry.
  find_library(RAFT_LIBRARY NAMES libraft.a raft NAMES_PER_DIR HINTS ${RAFT_LIBDIR} REQUIRED)
  add_library(baton_raftengine STATIC raftengine.c)
  target_include_directories(baton_raftengine PRIVATE ${PROJECT_SOURCE_DIR})
  target_include_directories(baton_raftengine SYSTEM PRIVATE ${RAFT_INCLUDE_DIRS})
  target_compile_options(baton_raftengine PRIVATE -Wall -Wextra -Wshadow $<$<BOOL:${BATON_WERROR}>:-Werror>)
  target_link_libraries(baton_raftengine PRIVATE ${RAFT_LIBRARY} PkgConfig::RAFT_NEEDS)
else()
  baton_add_library(baton_raftengine SOURCES noraftengine.cpp)
endif()

baton_add_library(baton_ha
  SOURCES
    backendlease.cpp
    leadership.cpp
    nodereport.cpp
    raftapplier.cpp
    raftelections.cpp
    raftentries.cpp
    raftfolder.cpp
    raftforcing.cpp
    raftoutdated.cpp
    raftgreeting.cpp
    raftleadership.cpp
    raftloop.cpp
    raftnetwork.cpp
    raftnode.cpp
    raftrivals.cpp
    raftroster.cpp
    raftsegments.cpp
  LINK baton_store)
target_link_libraries(baton_ha PRIVATE baton_raftengine)

# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
# Servers in memory, for the tests of every room that works on servers.
baton_add_library(baton_memoryfleet
  SOURCES memoryanswers.cpp memoryclient.cpp memorycommits.cpp memoryexpressions.cpp memoryfleet.cpp memoryrequests.cpp
    memoryserver.cpp memorysessions.cpp memorywords.cpp
  LINK baton_mysql)
baton_add_library(baton_virtualtime SOURCES virtualtime.cpp)

# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
set(CMAKE_AUTOMOC ON)
baton_add_library(baton_edge
  SOURCES
    bodyreader.cpp
    checkedsocket.cpp
    compressor.cpp
    forwarding.cpp
    httpconnection.cpp
    httpedge.cpp
    refusal.cpp
    requesthead.cpp
    socketfile.cpp
    tlsentrance.cpp
  LINK baton_core Qt6::HttpServer Qt6::Network Qt6::WebSockets ZLIB::ZLIB)

# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The console for tests, benchmarks and ./dev screenshots. It is not installed.
set(CMAKE_AUTOMOC ON)
qt_add_executable(console-driver main.cpp screenshots.cpp trace.cpp)
qt_add_resources(console-driver album PREFIX / BASE ../../qml FILES ../../qml/Album.qml ../../qml/TextCheck.qml)
target_link_libraries(console-driver PRIVATE baton_program)
target_precompile_headers(console-driver REUSE_FROM baton_pch)

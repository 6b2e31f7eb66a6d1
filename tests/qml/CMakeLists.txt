# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The console's QML with the real models on the demo fleet, drawn off the screen.
set(CMAKE_AUTOMOC ON)
find_package(Qt6 6.4 REQUIRED COMPONENTS QuickTest)
add_executable(tst_qml main.cpp bench.cpp bench.h)
target_link_libraries(tst_qml PRIVATE baton_flags baton_console baton_ui Qt6::Quick Qt6::QuickTest)
target_compile_definitions(tst_qml PRIVATE BATON_TEST_DATA="tests/data" QUICK_TEST_SOURCE_DIR="${CMAKE_CURRENT_SOURCE_DIR}")
add_custom_target(tests_qml DEPENDS tst_qml)
add_test(NAME qml COMMAND tst_qml)
set_tests_properties(qml PROPERTIES LABELS qml TIMEOUT 1800 ENVIRONMENT "QT_QPA_PLATFORM=offscreen")

# What ./dev bench layout and ./dev bench console run.
add_executable(bench_drawing EXCLUDE_FROM_ALL drawing.cpp bench.cpp bench.h)
target_link_libraries(bench_drawing PRIVATE baton_flags baton_console baton_ui Qt6::Quick Qt6::QuickControls2)
target_compile_definitions(bench_drawing PRIVATE BATON_TEST_DATA="tests/data")

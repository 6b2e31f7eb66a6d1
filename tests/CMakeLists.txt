# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later

function(baton_check_python result python)
  execute_process(COMMAND ${python} -c "import cryptography, jsonschema, pymysql" RESULT_VARIABLE status ERROR_QUIET)
  if(NOT status EQUAL 0)
    set(${result} FALSE PARENT_SCOPE)
  endif()
endfunction()
find_program(BATON_PYTHON python3 VALIDATOR baton_check_python DOC "The Python that runs the tests")
if(NOT BATON_PYTHON)
  message(WARNING "No python3 has the modules cryptography, jsonschema and pymysql. Some tests fail until they are installed.")
  set(BATON_PYTHON python3)
endif()
add_compile_definitions(BATON_PYTHON="${BATON_PYTHON}")

# baton_add_python_test(NAME LABEL ARGUMENT...). Exit code 69 means that a server is not available.
function(baton_add_python_test name label)
  add_test(NAME ${name} COMMAND ${BATON_PYTHON} -B -u ${ARGN})
  set_tests_properties(${name} PROPERTIES LABELS ${label} TIMEOUT 1200 SKIP_RETURN_CODE 69
    ENVIRONMENT "PYTHONPATH=${PROJECT_SOURCE_DIR}/tests;PYTHONDONTWRITEBYTECODE=1")
endfunction()

# One binary per room; a room's folder adds its own.
file(GLOB rooms RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS unit/*/CMakeLists.txt contract/CMakeLists.txt
  support/CMakeLists.txt compat/CMakeLists.txt bench/CMakeLists.txt qml/CMakeLists.txt console/driver/CMakeLists.txt)
if(NOT BATON_CONSOLE)
  list(FILTER rooms EXCLUDE REGEX "^(console|qml|unit/app)/")
endif()
if(BATON_RAFT AND BATON_ZOOKEEPER)
  baton_add_python_test(scenarios system -m system --core --baton $<TARGET_FILE:baton>)
  set_tests_properties(scenarios PROPERTIES RUN_SERIAL ON)
else()
  set(needing_both "compat|unit/cli|unit/config|unit/ha|unit/publishing")
  message(STATUS "Left out, because they need BATON_RAFT and BATON_ZOOKEEPER: the tests scenarios|${needing_both}")
  list(FILTER rooms EXCLUDE REGEX "^(${needing_both})/")
endif()
foreach(file ${rooms})
  cmake_path(GET file PARENT_PATH folder)
  add_subdirectory(${folder})
endforeach()
baton_add_python_test(lint lint -m lint --self-test)

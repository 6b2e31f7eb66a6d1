# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
find_program(BATON_NODE node DOC "The Node.js that tests the web page's functions")
if(NOT BATON_NODE)
  message(WARNING "Node.js is not installed. The test unit/web fails until it is.")
  set(BATON_NODE node)
endif()
file(GLOB tests CONFIGURE_DEPENDS *.test.js)
add_test(NAME unit/web COMMAND ${BATON_NODE} --test --test-reporter=./tests/unit/web/reporter.js ${tests}
  WORKING_DIRECTORY ${PROJECT_SOURCE_DIR})
set_tests_properties(unit/web PROPERTIES LABELS unit TIMEOUT 300)

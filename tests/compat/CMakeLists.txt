# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
# Folders of data against the built binary: what a script sees must stay as it is.
baton_add_python_test(compat compat ${CMAKE_CURRENT_SOURCE_DIR}/run.py --baton $<TARGET_FILE:baton>)
baton_add_python_test(json-output compat ${CMAKE_CURRENT_SOURCE_DIR}/jsonoutput.py --baton $<TARGET_FILE:baton>)
baton_add_python_test(configuration compat ${PROJECT_SOURCE_DIR}/tests/config/run.py --baton $<TARGET_FILE:baton>)
baton_add_python_test(https compat ${PROJECT_SOURCE_DIR}/tests/https/run.py --baton $<TARGET_FILE:baton>)

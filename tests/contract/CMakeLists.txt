# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
# Every test here runs on SQLite and on each server of BATON_TEST_BACKENDS (tests/support/testbackend.h). Tests of tables
# live with their unit; naming them here holds them to the other engines too.
set(tables ${PROJECT_SOURCE_DIR}/tests/unit/store)
baton_add_test(contract
  SOURCES tst_backend.cpp tst_connection.cpp tst_decisionlog.cpp ${PROJECT_SOURCE_DIR}/tests/support/memorydecisionlog.cpp
    ${PROJECT_SOURCE_DIR}/tests/support/memorydecisionlogmarks.cpp tst_annotations.cpp tst_migrating.cpp
    ${tables}/tst_instancetable.cpp ${tables}/tst_marktables.cpp ${tables}/tst_nodetable.cpp ${tables}/tst_plantable.cpp
    ${tables}/tst_recoverytable.cpp ${tables}/tst_registration.cpp ${tables}/tst_storedecisionlog.cpp
    ${tables}/tst_retention.cpp
    ${tables}/tst_auditoutputs.cpp ${tables}/tst_coordinatestable.cpp ${tables}/tst_nametable.cpp
    ${tables}/tst_replicatedstore.cpp ${tables}/tst_storedrows.cpp ${tables}/tst_topologyhistory.cpp ${tables}/tst_writebehind.cpp
  ALONE tst_annotations.cpp ${tables}/tst_replicatedstore.cpp ${tables}/tst_recoverytable.cpp ${tables}/tst_storedecisionlog.cpp ${tables}/tst_marktables.cpp
  PARTS 2
  LINK baton_store)
target_compile_definitions(tst_contract PRIVATE BATON_TEST_EVERY_BACKEND
  BATON_TEST_DATA="tests/data")

# Servers in memory beside pairs of real ones, which BATON_TEST_PAIRS names (tests/sandbox/backends.py). The last class ruins them.
baton_add_test(contract/memoryfleet
  SOURCES serverpair.cpp tst_memorysessions.cpp tst_memoryfleet.cpp
  LINK baton_memoryfleet baton_steps)

# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/store
  SOURCES
    tst_auditoutputs.cpp
    tst_backendaddress.cpp
    tst_backup.cpp
    tst_coordinatestable.cpp
    tst_database.cpp
    tst_instancetable.cpp tst_mysqlerrors.cpp
    tst_marktables.cpp
    tst_nametable.cpp
    tst_nodetable.cpp
    tst_plantable.cpp tst_changeadmission.cpp
    tst_recordkinds.cpp
    tst_recoverytable.cpp
    tst_registration.cpp
    tst_replicatedstore.cpp
    tst_requesttable.cpp
    tst_retention.cpp
    tst_schema.cpp
    tst_sqltext.cpp
    tst_storedecisionlog.cpp
    tst_storedrows.cpp
    tst_tlstable.cpp
    tst_topologyhistory.cpp
    tst_writebehind.cpp
    tst_serverrecordtable.cpp
    tst_syncing.cpp
  ALONE tst_syncing.cpp tst_backup.cpp tst_recordkinds.cpp tst_recoverytable.cpp tst_replicatedstore.cpp tst_storedecisionlog.cpp tst_serverrecordtable.cpp
  LINK baton_store)
target_compile_definitions(tst_unit_store PRIVATE BATON_TEST_DATA="tests/data")

# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/usecases
  SOURCES
    ${PROJECT_SOURCE_DIR}/tests/support/memorydecisionlog.cpp ${PROJECT_SOURCE_DIR}/tests/support/memorydecisionlogmarks.cpp
    tst_changerecords.cpp
    tst_changesinmemory.cpp
    tst_changing.cpp
    tst_clusters.cpp
    tst_explaining.cpp
    tst_marking.cpp tst_pausing.cpp
    tst_records.cpp
    tst_recoveries.cpp
    tst_replicationtrouble.cpp
    tst_serverclaims.cpp
    tst_tendinginmemory.cpp
    tst_verdicts.cpp
    tst_wakeup.cpp
  ALONE tst_pausing.cpp tst_verdicts.cpp
  LINK baton_usecases baton_memoryfleet)

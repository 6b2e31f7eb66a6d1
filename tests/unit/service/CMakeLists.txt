# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_library(baton_memoryservice
  SOURCES
    ${PROJECT_SOURCE_DIR}/tests/support/memoryservice.cpp
    ${PROJECT_SOURCE_DIR}/tests/support/memorylink.cpp
    ${PROJECT_SOURCE_DIR}/tests/support/pagecache.cpp
    ${PROJECT_SOURCE_DIR}/tests/support/memorygroup.cpp
    memorysite.cpp printedadvice.cpp
  LINK baton_cli baton_service baton_memoryfleet baton_virtualtime Qt6::Test)
baton_add_test(unit/service
  SOURCES
    tst_aftermath.cpp tst_automation.cpp tst_failoversinmemory.cpp tst_figures.cpp tst_jobsandproxies.cpp
    tst_lostwrites.cpp tst_refusals.cpp tst_recoverydispatcher.cpp tst_singlemaster.cpp tst_switchhooks.cpp tst_takeoversinmemory.cpp
    tst_largefleet.cpp tst_splitbrainalerts.cpp tst_watchinmemory.cpp tst_policiesinmemory.cpp tst_policiesandfaults.cpp
    tst_repairsinmemory.cpp tst_waitingcommits.cpp tst_assessments.cpp
    tst_drains.cpp tst_roundtrips.cpp tst_drainedfleet.cpp tst_rebuildsandfailovers.cpp tst_laterequests.cpp
    tst_members.cpp tst_pages.cpp tst_filteredreplicas.cpp
  ALONE tst_assessments.cpp tst_drains.cpp tst_roundtrips.cpp tst_drainedfleet.cpp tst_rebuildsandfailovers.cpp
    tst_laterequests.cpp tst_lostwrites.cpp tst_members.cpp tst_pages.cpp tst_filteredreplicas.cpp
  OPTIMISED PARTS 6
  LINK baton_memoryservice)

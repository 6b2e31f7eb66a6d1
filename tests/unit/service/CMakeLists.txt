# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/service
  SOURCES
    ${PROJECT_SOURCE_DIR}/tests/support/memoryservice.cpp
    ${PROJECT_SOURCE_DIR}/tests/support/memorynetwork.cpp
    ${PROJECT_SOURCE_DIR}/tests/support/memoryroute.cpp
    ${PROJECT_SOURCE_DIR}/tests/support/memorygroup.cpp
    memorylife.cpp memorynames.cpp memoryoperations.cpp memoryquestions.cpp memorysite.cpp rulemonitor.cpp
    tst_aftermath.cpp tst_automation.cpp tst_failoversinmemory.cpp tst_jobsandproxies.cpp tst_livesinmemory.cpp
    tst_recoverydispatcher.cpp tst_singlemaster.cpp tst_switchhooks.cpp tst_takeoversinmemory.cpp
    tst_largefleet.cpp tst_splitbrainalerts.cpp tst_watchinmemory.cpp
    memorydurability.cpp tst_policiesinmemory.cpp memorypartitions.cpp tst_policiesandfaults.cpp
    tst_repairsinmemory.cpp tst_waitingcommits.cpp tst_assessments.cpp printedadvice.cpp memoryverdicts.cpp
    tst_drains.cpp tst_roundtrips.cpp tst_drainedfleet.cpp tst_rebuildsandfailovers.cpp
  ALONE tst_assessments.cpp memoryverdicts.cpp tst_drains.cpp tst_roundtrips.cpp tst_drainedfleet.cpp tst_rebuildsandfailovers.cpp
  OPTIMISED PARTS 6
  LINK baton_cli baton_service baton_memoryfleet)

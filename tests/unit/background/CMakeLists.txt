# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/background
  SOURCES
    ../decisions/story.cpp
    ${PROJECT_SOURCE_DIR}/tests/support/memorydecisionlog.cpp ${PROJECT_SOURCE_DIR}/tests/support/memorydecisionlogmarks.cpp
    ${PROJECT_SOURCE_DIR}/tests/support/memorygroup.cpp ${PROJECT_SOURCE_DIR}/tests/support/memorywatch.cpp
    tst_analysislog.cpp
    tst_attempts.cpp
    tst_backendsync.cpp
    tst_brakekeeper.cpp
    tst_checkups.cpp
    tst_clusterkeeper.cpp
    tst_eventmover.cpp
    tst_failovertrials.cpp
    tst_fleetchangepublisher.cpp
    tst_graphite.cpp
    tst_isolationfence.cpp
    tst_jobrunner.cpp
    tst_maintenancejobs.cpp
    tst_markfollower.cpp
    tst_masterpublisher.cpp
    tst_notifier.cpp tst_alerts.cpp
    tst_pseudogtidwriter.cpp
    tst_readinesskeeper.cpp
    tst_reasonkeeper.cpp
    tst_assessmentrecorder.cpp
    tst_recoverycount.cpp
    tst_refusedreceivers.cpp
    tst_rejoiner.cpp
    tst_silentreplicalog.cpp
    tst_stragglers.cpp
    tst_taskscheduler.cpp
    tst_tlsmemory.cpp
    tst_topologyrecorder.cpp
    tst_visiblechange.cpp
    tst_watchedfleet.cpp
    tst_writewatch.cpp
    tst_factrecording.cpp
    tst_drainbook.cpp
    tst_drainrunner.cpp
    tst_durabilitykeeper.cpp
    tst_publishedroutes.cpp
    tst_readerkeeper.cpp
    tst_redeployedreplicas.cpp
    tst_storedrepairs.cpp
  ALONE tst_factrecording.cpp tst_drainbook.cpp tst_drainrunner.cpp tst_durabilitykeeper.cpp tst_publishedroutes.cpp
    tst_clusterkeeper.cpp tst_readerkeeper.cpp tst_redeployedreplicas.cpp tst_storedrepairs.cpp
    ${PROJECT_SOURCE_DIR}/tests/support/memorywatch.cpp
  LINK baton_service baton_memoryfleet)

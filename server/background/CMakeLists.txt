# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_library(baton_background
  SOURCES
    analysislog.cpp
    attempts.cpp
    backendsync.cpp
    eventmover.cpp
    failovertrials.cpp
    fleetchangepublisher.cpp
    graphite.cpp
    isolationfence.cpp
    maintenancejobs.cpp
    markfollower.cpp
    masterpublisher.cpp
    notifier.cpp
    pseudogtidwriter.cpp
    readinesskeeper.cpp
    reasonkeeper.cpp
    recordnotices.cpp
    recoverycount.cpp
    recoverydispatcher.cpp
    refusedreceivers.cpp
    rejoiner.cpp
    semisynckeeper.cpp
    silentreplicalog.cpp
    stragglers.cpp
    tlsmemory.cpp
    topologyrecorder.cpp
    watchedfleet.cpp
    writewatch.cpp
  LINK baton_ha baton_recovery baton_usecases)

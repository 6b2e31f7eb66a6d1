# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_library(baton_background
  SOURCES
    publishing/alerts.cpp
    housekeeping/analysislog.cpp
    repair/attempts.cpp
    housekeeping/backendsync.cpp
    repair/eventmover.cpp
    checks/checkups.cpp
    checks/failovertrials.cpp
    publishing/fleetchangepublisher.cpp
    publishing/graphite.cpp
    repair/isolationfence.cpp
    housekeeping/maintenancejobs.cpp
    housekeeping/markfollower.cpp
    publishing/masterpublisher.cpp
    publishing/trafficholding.cpp
    publishing/notifier.cpp
    publishing/readerkeeper.cpp
    jobs/jobrunner.cpp
    housekeeping/pseudogtidwriter.cpp
    checks/readinesskeeper.cpp
    checks/reasonkeeper.cpp
    publishing/recordnotices.cpp
    publishing/recoverycount.cpp
    repair/recoverydispatcher.cpp
    repair/refusedreceivers.cpp
    repair/rejoiner.cpp
    repair/semisynckeeper.cpp
    checks/silentreplicalog.cpp
    repair/sourcelistrepair.cpp
    repair/stragglers.cpp
    housekeeping/tlsmemory.cpp
    housekeeping/topologyrecorder.cpp
    watchedfleet.cpp
    checks/writewatch.cpp
  LINK baton_ha baton_recovery baton_usecases)

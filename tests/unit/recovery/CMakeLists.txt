# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/recovery
  PARTS 3
  SOURCES
    ../decisions/story.cpp ${PROJECT_SOURCE_DIR}/tests/support/memorywatch.cpp
    tst_demotedmasterguard.cpp tst_demotedmasters.cpp
    tst_failedcluster.cpp
    tst_hooks.cpp
    tst_hooktrial.cpp
    tst_failuremonitor.cpp
    tst_failuremonitorgates.cpp
    tst_placeholders.cpp
    tst_plannedswitch.cpp
    tst_promotions.cpp
    tst_receivertests.cpp
    tst_recoverer.cpp
    tst_recoveriesinmemory.cpp
    tst_recoveryrecord.cpp
    tst_replacements.cpp tst_resumedplans.cpp tst_returningmasters.cpp
    tst_traffichold.cpp
    tst_pooledsessions.cpp
  ALONE tst_failedcluster.cpp tst_pooledsessions.cpp
  LINK baton_recovery baton_memoryfleet)

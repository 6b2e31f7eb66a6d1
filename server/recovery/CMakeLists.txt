# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_library(baton_recovery
  SOURCES failover.cpp failuremonitor.cpp demotedmasterguard.cpp demotedmasters.cpp demotedmasterwork.cpp findingviews.cpp hooks.cpp hooktrial.cpp recoverer.cpp plannedswitch.cpp recoverydelegate.cpp recoveryrecord.cpp receivertests.cpp resuming.cpp takeoverrecord.cpp traffichold.cpp failedcluster.cpp
  LINK baton_plans)

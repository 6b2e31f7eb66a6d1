# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_library(baton_plans
  SOURCES clusterrecords.cpp doubtfulpromotion.cpp durabilityrecords.cpp handshakes.cpp managedplans.cpp plandelegate.cpp planningagain.cpp planownership.cpp
    planrunner.cpp recordsteps.cpp repairrecords.cpp rollback.cpp serverclaims.cpp
  LINK baton_steps baton_store)

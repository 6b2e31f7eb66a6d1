# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/durability OPTIMISED
  SOURCES
    checker.cpp
    modeldecisions.cpp
    modelleader.cpp
    modelworld.cpp
    tst_checker.cpp
    tst_lastcommit.cpp
    tst_masterchange.cpp
    tst_upkeep.cpp
    tst_eligibility.cpp
    tst_managedplans.cpp
    tst_pendingrepairs.cpp
    tst_enforcedsemisync.cpp
    tst_protection.cpp
    tst_repairsettings.cpp
  ALONE tst_protection.cpp tst_repairsettings.cpp
  LINK baton_model)

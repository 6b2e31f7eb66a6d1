# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
# The plans run with the delegate of a recovery, which brings the hooks.
baton_add_test(unit/plans
  SOURCES
    ${PROJECT_SOURCE_DIR}/tests/support/memorygroup.cpp
    tst_planrunner.cpp
    tst_planrunnerafterwards.cpp
    tst_planrunnerowner.cpp
    tst_plansbesidepeople.cpp
    tst_plansinmemory.cpp
    tst_durabilityrecords.cpp
    tst_planrecords.cpp
  ALONE tst_planrecords.cpp
  LINK baton_ha baton_recovery baton_memoryfleet)

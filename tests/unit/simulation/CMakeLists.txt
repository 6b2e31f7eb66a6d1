# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/simulation
  SOURCES memoryalerts.cpp memorydba.cpp memorydurability.cpp memoryfaults.cpp memorylife.cpp memorynames.cpp memoryoperations.cpp
    memorypartitions.cpp memoryplannedwork.cpp memoryquestions.cpp memorysteps.cpp memoryverdicts.cpp rulemonitor.cpp tst_livesinmemory.cpp
  OPTIMISED
  LINK baton_memoryservice)

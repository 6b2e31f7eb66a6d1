# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/ha
  SOURCES tst_backendlease.cpp tst_nodereport.cpp tst_raftelections.cpp tst_raftformats.cpp tst_raftgroup.cpp tst_raftrivals.cpp tst_raftroster.cpp
  LINK baton_ha)

# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/agents
  SOURCES tst_seedrules.cpp
  LINK baton_agents)

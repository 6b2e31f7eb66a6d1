# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_library(baton_agents
  SOURCES
    agentclient.cpp
    agentcontext.cpp
    agentendpoints.cpp
    agentjson.cpp
    agentoptions.cpp
    agentservice.cpp
    agenttable.cpp
    seeding.cpp
    seedrules.cpp
    seedtable.cpp
  LINK baton_api baton_config baton_publishing)

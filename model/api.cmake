# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
set(BATON_MODEL_API
  api/changecommands.cpp
  api/changerows.cpp
  api/commandrows.cpp
  api/wordrows.cpp
  api/commandspec.cpp
  api/wholecommands.cpp
  api/operations.cpp
  api/operations_cluster.cpp
  api/operations_recovery.cpp
  api/operations_node.cpp
  api/operations_raft.cpp
  api/operations_metrics.cpp
  api/operations_web.cpp
  json/metricsjson.cpp
  assessment/assessment.cpp
  assessment/wording.cpp
  )

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/serverstatus.h"

namespace baton {

/// The six things said of a server beside its name, in order: lag, status, version, `ro`/`rw`, binary log format,
/// extras (comma-joined, may be empty).
QStringList describeTokens(const Server &server, const Policy &policy, Mono now, Wall wallNow);

/// `[0s,ok,10.11.6,rw,ROW,>>,GTID]`: the tokens that are not empty.
QString describeInstance(const Server &server, const Policy &policy, Mono now, Wall wallNow);

/// The replication tree as text, one line per server, each server once: every root with all below it, then the members
/// of rings (co-masters) side by side at depth 1, each with what hangs below it. Descriptions are aligned. No trailing
/// line break; empty for a cluster without servers.
QString drawTopology(const Cluster &cluster, const Policy &policy, Mono now, Wall wallNow);

/// The same with each server's tags behind it: ` [backup,role=etl]`, by name; `[]` for none.
QString drawTopologyTags(const Cluster &cluster, const Policy &policy, Mono now, Wall wallNow);

/// The tree as names only, as for a topology of the past, of which no state is kept: every marker is `-`.
QString drawTopologyNames(const Cluster &cluster);

/// The same tree with the tokens as table columns.
QString drawTopologyTabulated(const Cluster &cluster, const Policy &policy, Mono now, Wall wallNow);

} // namespace baton

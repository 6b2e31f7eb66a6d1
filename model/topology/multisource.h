// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instance.h"

namespace baton {

/// A link in words: `the default channel (db1:3306)`, `channel "side" (db9:3306)`.
QString describeChannel(const Replication &link);

/// All channels of a server but the one that places it in its tree, joined by commas.
QString describeOtherChannels(const Instance &instance);

/// The same server with `channel` as its main link, as it looks from the tree that this channel leads to. Unchanged when it has no such
/// channel.
Instance seenThrough(Instance instance, const QString &channel);

/// A server that reads from several masters, in one sentence: which of them, which one places it in its tree and why.
/// Empty for every other server.
QString describeSources(const Instance &instance);

} // namespace baton

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/state/fleetstate.h"

#include <QByteArray>

namespace baton {

enum class Reading {
    Applied,
    Greeted,     ///< the service says hello; the next message shows whether the state is current
    Ignored,     ///< known already, or not needed by this console
    Gap,         ///< something was missed: read the snapshot again
    Malformed,   ///< not a message of the feed, or one that lacks the thing that it is about
    Unsupported, ///< a protocol this console does not speak
};

struct Applied {
    Reading reading = Reading::Ignored;
    QString why; ///< in words, unless applied
    Changes changes;
};

/// Applies one message of the feed (resources/docs/reference/api.md) to `state`. Pure but for `state`; reading is lenient: what is
/// missing or of another type becomes the empty value, unknown kinds are passed over. A change counts as received even
/// when it is malformed, so that one odd message does not end the feed.
Applied applyMessage(FleetState &state, const QByteArray &text, LocalMs now);

} // namespace baton

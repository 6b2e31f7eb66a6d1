// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "server/core/clock.h"
#include "server/discovery/probes/probenetwork.h"
#include "server/mysql/probe/probescript.h"

#include <functional>

namespace baton {

/// What is known of a server while it is still being asked, after a question that was not answered.
struct DiagnosisNote {
    InstanceKey key;
    Mono at = kNever;   ///< since when a new connection is being tried; or when the server answered over it
    bool lives = false; ///< it answered over the new connection
};
using DiagnosisTold = std::function<void(DiagnosisNote)>;

/// A second connection, kept open. A lock may keep a question waiting and new connections out for a while, when the server still answers
/// over open ones (seen on MariaDB 10.11 when replicas return after a cut).
class SpareLink
{
public:
    SpareLink(ProbeNetwork &network, const InstanceKey &key, LinkOptions options);
    /// Opens it unless it is open, or was tried lately.
    void keepOpen(Mono now);
    bool isWanted(Mono now) const;
    /// Whether the server answers the cheapest statement over it within half a second. It is closed if not.
    bool answers();
    ProbeSession &session() { return *m_session; }

private:
    const std::unique_ptr<ProbeSession> m_session;
    Mono m_tried = kNever;
};

/// The connections over which a server may answer, and the session that it left without an answer.
struct OpenConnections {
    const InstanceKey &key;
    Session &link;
    SpareLink &spare;
    quint64 asked; ///< the session that has not answered
};

/// Finds out why a server has not answered a question: whether it answers the cheapest one over another connection, and whether the session
/// with the old question still waits. Returns the failure of a dead server, or what the question waits for on a living one. Nothing when
/// the server may be asked anew, which the `last` attempt never returns. A session that waits is not killed, since it would not end before
/// its lock does. Nor is the question asked again meanwhile: a second session would wait as well.
std::optional<ProbeResult> diagnose(const OpenConnections &connections, bool last, const Clock &clock,
                                    const DiagnosisTold &told);

/// The result for a server that lives but does not tell its state. `why` continues a sentence that begins with its name.
ProbeResult living(const InstanceKey &key, const QString &why);

} // namespace baton

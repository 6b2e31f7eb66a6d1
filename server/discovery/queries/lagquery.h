// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "model/topology/fleet.h"
#include "server/discovery/probes/pace.h"
#include "server/mysql/dialect.h"

namespace baton {

/// ReplicationLagQuery, which goes along with a server's probes where it can.
class LagQuery
{
public:
    explicit LagQuery(const QString &configured);
    bool isSet() const { return m_isSet; }
    /// The query as it is sent with a probe: the server ends it when it takes too long. Empty where it has to be asked by itself: when it
    /// is more than one SELECT, and for servers that have no such limit.
    QString alongFor(const ServerVersion &version) const;

private:
    bool m_isSet = false;
    QHash<const Dialect *, QString> m_along;
};

/// What a probe brought of the lag query that went along with it.
struct LagAnswer {
    enum class Kind {
        None,     ///< it was not sent, or the server did not get to it
        Answered, ///< `seconds` is the lag; nothing for NULL or no row
        Late,     ///< it was waited for in vain
        Failed,   ///< an error, no number, or still not there at the next probe
    };
    Kind kind = Kind::None;
    std::optional<qint64> seconds;
};

/// The lag in an answer's first cell; nothing for NULL: the server's own value is used then.
Result<std::optional<qint64>> parseLag(const std::optional<QString> &cell);

/// Where one server's lag query is asked: with its probes as long as it answers quickly there, otherwise on a connection of its own. It
/// returns to the probes after a minute of answers on its own connection. That time doubles whenever it has to leave the probes again
/// within the hour.
class LagQueryPlace
{
public:
    bool isApart() const { return m_isApart; }
    void wentAlong(LagAnswer::Kind kind, Mono now);
    /// It was asked on its own connection.
    void wasAskedApart(bool answered, Mono now);

private:
    static constexpr Duration kShortest = 1min;
    bool m_isApart = false;
    int m_late = 0;               ///< how often in a row
    Mono m_returned = kNever;     ///< when it came back last
    Mono m_answersSince = kNever; ///< apart
    Duration m_probation = kShortest;
};

/// Whether to ask for the lag now: only replicas have one, and while a master has just been lost its replicas are asked for nothing but the
/// probe.
bool isLagWanted(const Server &server, const Urgency &urgency, Mono now);

} // namespace baton

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"

#include <QByteArray>
#include <QHash>
#include <QHostAddress>
#include <QRandomGenerator>

namespace baton {

/// Slows down password guessing: a peer may fail kBurst times at once with one name, and once more every kEvery. An IPv6 peer is
/// its /64 network. Remembers at most kMaxPeers; beyond that the one whose last failure is longest ago is forgotten. Main thread.
class FailureLimit
{
public:
    static constexpr int kBurst = 20;
    static constexpr Duration kEvery = std::chrono::seconds(3);
    static constexpr qsizetype kMaxPeers = 4096;
    static constexpr qsizetype kRemembered = 16; ///< latest attempts of each peer
    static constexpr size_t kGroups = 64;        ///< into which names are hashed

    explicit FailureLimit(const Clock &clock) : m_clock(clock) {}

    /// Whether this peer may try (again).
    bool allows(const QHostAddress &peer, const QString &name) const;
    /// `attempt`: the credentials. The same wrong ones count once: a client that keeps sending an old password does not guess, and
    /// must not shut out others at its address.
    void failed(const QHostAddress &peer, const QString &name, const QByteArray &attempt);
    qsizetype peers() const { return m_peers.size(); }

private:
    struct Peer {
        Duration owed = Duration::zero(); ///< kEvery for each failure, at `since`; time pays it back
        Mono since = kNever;
        QList<QByteArray> tried{}; ///< digests of the latest attempts
    };
    /// Names are hashed into a few groups: made-up ones cannot fill the memory, and the limit does not tell which names exist.
    QByteArray nameOf(const QHostAddress &peer, const QString &name) const;
    Duration owedNow(const Peer &peer) const;
    void makeRoom();

    const Clock &m_clock;
    const size_t m_seed = QRandomGenerator::system()->generate();
    QHash<QByteArray, Peer> m_peers;
};

} // namespace baton

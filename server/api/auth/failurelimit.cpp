// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/auth/failurelimit.h"

#include <QCryptographicHash>
#include <algorithm>

namespace baton {

QByteArray FailureLimit::nameOf(const QHostAddress &peer, const QString &name) const
{
    const char group = char(qHash(name, m_seed) % kGroups);
    bool isV4 = false;
    const quint32 v4 = peer.toIPv4Address(&isV4); // an IPv4 peer of a dual-stack socket too
    if (isV4)
        return QByteArray(reinterpret_cast<const char *>(&v4), sizeof v4) + group;
    const Q_IPV6ADDR v6 = peer.toIPv6Address();
    return QByteArray(reinterpret_cast<const char *>(&v6), 8) + group;
}

Duration FailureLimit::owedNow(const Peer &peer) const
{
    return std::max(Duration::zero(), peer.owed - (m_clock.now() - peer.since));
}

bool FailureLimit::allows(const QHostAddress &peer, const QString &name) const
{
    const auto found = m_peers.constFind(nameOf(peer, name));
    return found == m_peers.constEnd() || owedNow(*found) <= kEvery * (kBurst - 1);
}

void FailureLimit::failed(const QHostAddress &peer, const QString &name, const QByteArray &attempt)
{
    const QByteArray key = nameOf(peer, name);
    if (!m_peers.contains(key))
        makeRoom();
    Peer &entry = m_peers[key];
    const QByteArray digest = QCryptographicHash::hash(attempt, QCryptographicHash::Sha256);
    if (entry.tried.contains(digest))
        return;
    entry.tried.prepend(digest);
    entry.tried.resize(std::min(entry.tried.size(), kRemembered));
    entry.owed = (entry.since == kNever ? Duration::zero() : owedNow(entry)) + kEvery;
    entry.since = m_clock.now();
}

void FailureLimit::makeRoom()
{
    if (m_peers.size() < kMaxPeers)
        return;
    m_peers.removeIf([this](const auto &entry) { return owedNow(entry.value()) == Duration::zero(); });
    if (m_peers.size() >= kMaxPeers) {
        m_peers.erase(std::min_element(m_peers.cbegin(), m_peers.cend(),
                                       [](const Peer &a, const Peer &b) { return a.since < b.since; }));
    }
}

} // namespace baton

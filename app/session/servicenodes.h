// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/api/apiclient.h"

namespace baton {

/// The addresses of one service's nodes, and the one that the console uses. Main thread.
class ServiceNodes
{
public:
    /// `typed`: addresses for feedUrl(), with commas between them.
    static Result<ServiceNodes> parse(const QString &typed, const QString &user, const QString &password);

    const FeedTarget &used() const { return m_nodes.at(m_used); }
    const QList<FeedTarget> &all() const { return m_nodes; }
    bool hasOthers() const { return m_nodes.size() > 1; }
    /// Goes on to the next one. True when that begins a new round.
    bool useNext();
    /// Asks the other nodes whether they lead, instead of an earlier such question. One that does is used, and `found` is called.
    void seekLeader(QNetworkAccessManager &network, const std::function<void()> &found);

private:
    QList<FeedTarget> m_nodes;
    qsizetype m_used = 0;
    std::vector<ApiCall> m_questions;
};

} // namespace baton

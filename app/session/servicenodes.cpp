// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/session/servicenodes.h"

#include "app/feed/address.h"

namespace baton {

Result<ServiceNodes> ServiceNodes::parse(const QString &typed, const QString &user, const QString &password)
{
    ServiceNodes nodes;
    for (const QString &address : typed.split(u',')) {
        BATON_TRY(url, feedUrl(address));
        nodes.m_nodes << FeedTarget{url, user, password};
    }
    return nodes;
}

bool ServiceNodes::useNext()
{
    m_questions.clear();
    m_used = (m_used + 1) % m_nodes.size();
    return m_used == 0;
}

void ServiceNodes::seekLeader(QNetworkAccessManager &network, const std::function<void()> &found)
{
    m_questions.clear();
    for (qsizetype node = 0; node < m_nodes.size(); ++node) {
        if (node == m_used)
            continue;
        m_questions.push_back(
            ApiClient(network, m_nodes[node])
                .ask(ApiMethod::Get, {QStringLiteral("leader-check")}, [this, node, found](const ApiAnswer &answer) {
                    if (answer.outcome != ApiOutcome::Done)
                        return;
                    m_used = node;
                    found();
                }));
    }
}

} // namespace baton

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/session/markrequests.h"

namespace baton {

void MarkRequests::setPromotionRule(const QString &rule)
{
    ask(servers(),
        [rule](const InstanceKey &key) { return pathOf(QStringLiteral("register-candidate"), key, {rule}); });
}

void MarkRequests::beginMaintenance(const QString &owner, const QString &reason)
{
    ask(servers(), [words = QStringList{owner.trimmed(), reason.trimmed()}](const InstanceKey &key) {
        return pathOf(QStringLiteral("begin-maintenance"), key, words);
    });
}

void MarkRequests::endMaintenance()
{
    ask(m_locked, [](const InstanceKey &key) { return pathOf(QStringLiteral("end-maintenance"), key); });
}

void MarkRequests::forget()
{
    ask(servers(), [](const InstanceKey &key) { return pathOf(QStringLiteral("forget"), key); });
}

void MarkRequests::acknowledge(const QString &uid, const QString &reason)
{
    const ApiTerms terms{{{QStringLiteral("comment"), reason.trimmed()}}, {}};
    ask(
        servers(),
        [uid](const InstanceKey &) {
            return QStringList{QStringLiteral("ack-recovery"), QStringLiteral("uid"), uid};
        },
        terms);
}

void MarkRequests::switchRecoveries(bool on)
{
    request({on ? QStringLiteral("enable-global-recoveries") : QStringLiteral("disable-global-recoveries")}, {});
}

void MarkRequests::setAlias(const QString &cluster, const QString &alias)
{
    request({QStringLiteral("set-cluster-alias"), cluster}, {{QStringLiteral("alias"), alias.trimmed()}});
}

void MarkRequests::request(const QStringList &path, const QVariantMap &query)
{
    ask(
        {InstanceKey()}, [path](const InstanceKey &) { return path; }, termsOf(query));
}

void MarkRequests::refresh(const Changes &)
{
    QSet<QString> rules;
    m_locked.clear();
    for (const InstanceKey &key : servers()) {
        const KnownServerPtr known = fleet().find(key);
        if (!known)
            continue;
        rules << toString(known->server.marks.promotionRule);
        if (known->server.marks.inMaintenance)
            m_locked << key;
    }
    m_promotionRule = rules.size() == 1 ? *rules.cbegin() : QString();
    Q_EMIT refreshed();
}

} // namespace baton

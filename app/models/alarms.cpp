// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/models/alarms.h"

#include "app/models/findingsmodel.h"

namespace baton {

void Alarms::refresh(const Changes &)
{
    // What the first picture of a service holds is on the screen, and no news.
    const bool isNews = std::exchange(m_hadPicture, fleet().complete);
    tellFindings(isNews);
    tellRecoveries(isNews);
}

void Alarms::tellFindings(bool isNews)
{
    QSet<QString> standing;
    QVariantList alarms;
    for (const Trouble &trouble : store() ? troublesOf(*store()) : QList<Trouble>()) {
        // An older service grades nothing, so each of its analysis results is news.
        if (trouble.problem.isEmpty() ? !trouble.counts || trouble.code.isEmpty()
                                      : trouble.severity < ui::Severity::Critical)
            continue;
        // One failure has several problems in turn, of which the first is news.
        const QString id = trouble.problem.isEmpty()
            ? trouble.id
            : trouble.facts.key.toString() + trouble.problem[u"severity"].toString();
        const bool isKnown = m_standing.contains(id) || standing.contains(id);
        standing << id;
        if (isNews && !isKnown)
            alarms << QVariantMap{{QStringLiteral("key"), trouble.facts.key.toString()},
                                  {QStringLiteral("title"), trouble.facts.title},
                                  {QStringLiteral("clusterAlias"), trouble.clusterAlias},
                                  {QStringLiteral("state"), int(trouble.facts.state)},
                                  {QStringLiteral("code"), trouble.code},
                                  {QStringLiteral("problem"), trouble.problem},
                                  {QStringLiteral("sentence"), trouble.sentence}};
    }
    m_standing = standing;
    if (!alarms.isEmpty())
        Q_EMIT raised(alarms);
}

void Alarms::tellRecoveries(bool isNews)
{
    QSet<QString> ended;
    for (const KnownRecovery &recovery : fleet().recoveries) {
        if (recovery.state == ui::RecoveryState::Running || recovery.planned)
            continue;
        ended << recovery.uid;
        if (isNews && !m_ended.contains(recovery.uid))
            Q_EMIT recoveryEnded(recovery.failedKey, recovery.successorKey,
                                 recovery.state == ui::RecoveryState::Succeeded);
    }
    m_ended = ended;
}

} // namespace baton

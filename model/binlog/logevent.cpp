// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/binlog/logevent.h"

#include <QRegularExpression>
#include <QStringList>

namespace baton {

bool isHousekeeping(const LogEvent &event)
{
    // The names of MySQL (9.7, `Log_event_type`) and of MariaDB ("SHOW BINLOG EVENTS").
    static const QStringList types{
        QStringLiteral("Format_desc"),       QStringLiteral("Start_encryption"), QStringLiteral("Previous_gtids"),
        QStringLiteral("Gtid_list"),         QStringLiteral("Rotate"),           QStringLiteral("Stop"),
        QStringLiteral("Binlog_checkpoint"), QStringLiteral("Heartbeat"),        QStringLiteral("Ignorable"),
    };
    return types.contains(event.type);
}

QString comparableText(const QString &text)
{
    struct Rule {
        QRegularExpression pattern;
        QString replacement;
    };
    // In this order: a comment may hold any of the others.
    static const Rule rules[] = {
        {QRegularExpression(QStringLiteral("/\\*.*?\\*/"), QRegularExpression::DotMatchesEverythingOption), {}},
        {QRegularExpression(QStringLiteral("\\bxid=\\d+")), QStringLiteral("xid=#")},
        {QRegularExpression(QStringLiteral("\\btable_id: \\d+")), QStringLiteral("table_id: #")},
        {QRegularExpression(QStringLiteral("\\b(_\\w+) ?[xX]'([0-9A-Fa-f]*)'")), QStringLiteral("\\1 0x\\2")},
        {QRegularExpression(QStringLiteral(" cid=\\d+")), {}}, // MariaDB: the number of a group commit
    };
    QString same = text;
    for (const Rule &rule : rules)
        same.replace(rule.pattern, rule.replacement);
    return same.trimmed();
}

} // namespace baton

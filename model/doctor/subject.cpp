// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/doctor/subject.h"

#include "model/text/printable.h"

#include <algorithm>

namespace baton::doctor {

using namespace Qt::StringLiterals;

/// Operators paste remedies into a root session, and values may come from another server.
static QString literal(const QString &value)
{
    const bool isNumber =
        !value.isEmpty() && std::ranges::all_of(value, [](QChar c) { return c >= u'0' && c <= u'9'; });
    if (isNumber || value == u"ON" || value == u"OFF")
        return value;
    return u'\'' + printable(value).replace(u'\\', u"\\\\"_s).replace(u'\'', u"''"_s) + u'\'';
}

static QString spelling(const ServerConfig &config, const QString &name)
{
    return config.variables.value(name, {name, {}}).name;
}

QString Subject::setting(const QString &name) const
{
    return spelling(config, name) + u'=' + config.value(name);
}

QString Subject::set(const Assignments &assignments, const QString &before, const QString &after) const
{
    QStringList statements{before};
    QStringList lines;
    for (const auto &[name, value] : assignments) {
        const QString assignment = spelling(config, name) + u'=' + literal(value);
        statements << (canPersist() ? u"SET PERSIST "_s : u"SET GLOBAL "_s) + assignment;
        lines << (name == u"time_zone" ? u"default_"_s + assignment : assignment);
    }
    statements << after;
    statements.removeAll(QString());
    return statements.join(u"; ") + (canPersist() ? u";"_s : u"; -- my.cnf: "_s + lines.join(u", "));
}

QString Subject::setAtStart(const QString &name, const QString &value) const
{
    const QString assignment = spelling(config, name) + u'=' + literal(value);
    return canPersist() ? u"SET PERSIST_ONLY %1; -- takes effect at the next restart"_s.arg(assignment)
                        : u"my.cnf: "_s + assignment;
}

/// A server chooses its own report_host, so the name is quoted for the shell.
QString command(const QString &words, const InstanceKey &key)
{
    static const QRegularExpression plain(QRegularExpression::anchoredPattern(u"[\\w.-]+:\\d+"_s));
    QString server = key.host.contains(u':') ? u"[%1]:%2"_s.arg(key.host, QString::number(key.port)) : key.toString();
    if (!plain.match(server).hasMatch())
        server = u'\'' + server.replace(u'\'', u"'\\''"_s) + u'\'';
    return u"baton %1 -i %2"_s.arg(words, server);
}

} // namespace baton::doctor

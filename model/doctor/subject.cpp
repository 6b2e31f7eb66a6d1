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

bool isPersistedOnly(const QString &option)
{
    return option == u"read_only" || option == u"relay_log_recovery";
}

bool needsMyCnf(const QString &option)
{
    return option.startsWith(u"rpl_semi_sync") || option.endsWith(u"_updates") || option == u"event_scheduler";
}

QString Subject::setting(const QString &name) const
{
    return spelling(config, name) + u'=' + config.value(name);
}

Remedy &Remedy::operator+=(const Remedy &other)
{
    for (const auto &statement : other.statements) {
        if (!statements.contains(statement))
            statements << statement;
    }
    for (const auto &[name, value] : other.options.asKeyValueRange()) {
        if (value.toLongLong() >= options.value(name).toLongLong()) // of two limits, the greater one suits both
            options.insert(name, value);
    }
    keys << other.keys;
    needsRestart = needsRestart || other.needsRestart;
    return *this;
}

Remedy Subject::set(const Assignments &assignments, const QString &before, const QString &after) const
{
    Remedy remedy;
    QStringList statements, ofCure, lines;
    for (const auto &[name, value] : assignments) {
        const QString option = (name == u"time_zone" ? u"default_"_s : QString()) + spelling(config, name);
        statements << u"SET GLOBAL %1=%2"_s.arg(spelling(config, name), literal(value));
        lines << option + u'=' + literal(value);
        remedy.options.insert(option, literal(value));
        const bool persists = canPersist() && !needsMyCnf(option) && !isPersistedOnly(option);
        ofCure << (persists ? QString(statements.last()).replace(0, u"SET GLOBAL"_s.size(), u"SET PERSIST"_s)
                            : statements.last());
        if (config.variables.value(name).isPersisted && needsMyCnf(option))
            remedy.statements.append({CureStage::Unpersist, u"RESET PERSIST %1;"_s.arg(spelling(config, name))});
    }
    const auto joined = [&](QStringList middle) {
        middle.prepend(before);
        (middle << after).removeAll(QString());
        return middle.join(u"; ") + u';';
    };
    remedy.statements.append({CureStage::Variables, joined(ofCure)});
    const bool isOfPlugin =
        std::ranges::any_of(assignments, [](const auto &one) { return one.first.endsWith(u"_enabled"); });
    remedy.text = canPersist() && !isOfPlugin ? joined(statements.replaceInStrings(u"SET GLOBAL "_s, u"SET PERSIST "_s))
                                              : joined(statements) + u" -- my.cnf: "_s + lines.join(u", ");
    if (remedy.statements.size() > 1 && isOfPlugin)
        remedy.text = remedy.statements.first().second + u' ' + remedy.text;
    return remedy;
}

Remedy Subject::setAtStart(const QString &name, const QString &value) const
{
    const QString assignment = spelling(config, name) + u'=' + literal(value);
    Remedy remedy = set(name, value);
    remedy.statements.removeLast();
    remedy.needsRestart = !canPersist() || !isPersistedOnly(name);
    remedy.text = canPersist() && !name.endsWith(u"_enabled")
        ? u"SET PERSIST_ONLY %1; -- takes effect at the next restart"_s.arg(assignment)
        : (remedy.statements.isEmpty() ? QString() : remedy.statements.first().second + u" -- "_s) + u"my.cnf: "_s
            + assignment;
    return remedy;
}

Remedy Subject::changeSource(const QString &option, bool stopsBoth) const
{
    const ServerConfig::Statements &sql = config.statements;
    Remedy remedy;
    remedy.text =
        (stopsBoth ? sql.beforeChange + option + sql.afterChange : sql.beforeOption + option + sql.afterOption) + u';';
    remedy.statements = {{CureStage::Replication, remedy.text}};
    return remedy;
}

QString enabledKey(const QString &key)
{
    return u"\"%1\": true"_s.arg(key);
}

QString abridged(const QStringList &names)
{
    constexpr qsizetype kShown = 5;
    return names.mid(0, kShown).join(u", ")
        + (names.size() > kShown ? u", +%1"_s.arg(names.size() - kShown) : QString());
}

/// A server chooses its own report_host, so the name is quoted for the shell.
QString command(const QString &words, const InstanceKey &key)
{
    static const QRegularExpression plain(QRegularExpression::anchoredPattern(u"[\\w.-]+:\\d+"_s));
    QString server = key.host.contains(u':') ? u"[%1]:%2"_s.arg(key.host, QString::number(key.port)) : key.toString();
    if (!plain.match(server).hasMatch())
        server = u'\'' + server.replace(u'\'', u"'\\''"_s) + u'\'';
    return u"baton %1 %2"_s.arg(words, server);
}

} // namespace baton::doctor

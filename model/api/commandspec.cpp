// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/commandspec.h"

#include "model/api/operationrows.h"

#include <algorithm>

namespace baton {

QStringList CommandSpec::names() const
{
    return QStringList(QString::fromLatin1(name)) + QString::fromLatin1(synonyms).split(u' ', Qt::SkipEmptyParts);
}

const std::vector<CommandSpec> &commandSpecs()
{
    static const std::vector<CommandSpec> specs = [] {
        std::vector<CommandSpec> all;
        const auto addToSection = [&all](CommandSpec spec) {
            const auto last = std::find_if(all.rbegin(), all.rend(), [&spec](const CommandSpec &other) {
                return qstrcmp(other.section, spec.section) == 0;
            });
            all.insert(last == all.rend() ? all.end() : last.base(), std::move(spec));
        };
        for (CommandSection &section : commandRows()) {
            for (CommandSpec &spec : section.rows) {
                spec.section = section.title;
                addToSection(std::move(spec));
            }
        }
        for (CommandSpec &spec : changeRows())
            addToSection(std::move(spec));
        for (CommandSpec &spec : wordRows())
            all.push_back(std::move(spec));
        return all;
    }();
    return specs;
}

const CommandSpec *findCommand(const QString &name)
{
    for (const CommandSpec &spec : commandSpecs()) {
        if (spec.isLocal() && spec.names().contains(name))
            return &spec;
    }
    return nullptr;
}

const CommandSpec *findWord(const QString &name)
{
    for (const CommandSpec &spec : commandSpecs()) {
        if (spec.word.kind != CommandSpec::Word::Kind::None && spec.names().contains(name))
            return &spec;
    }
    return nullptr;
}

const CommandSpec *findVerb(const QString &name)
{
    const CommandSpec *spec = findWord(name);
    return spec && spec->word.kind == CommandSpec::Word::Kind::Verb ? spec : nullptr;
}

QStringList verbFlags(const CommandSpec &verb)
{
    QString flags = QString::fromLatin1(verb.word.flags);
    if (verb.effect != CommandSpec::Effect::Reads)
        flags += u" yes dry-run";
    flags += *verb.word.command ? u" json config api auth headers-auth" : u" json config";
    return flags.split(u' ', Qt::SkipEmptyParts);
}

QString commandHint(const QString &word)
{
    if (word == u"switchover")
        return QStringLiteral(
            "For a switchover, use `baton switchover CLUSTER`, or -c graceful-master-takeover-auto -alias CLUSTER, which chooses the new master unless "
            "-d names it. Add -dry-run to see the plan first.");
    if (word == u"failover")
        return QStringLiteral(
            "To replace a dead master, use `baton failover CLUSTER`, or -c recover -i MASTER; -c explain -alias CLUSTER says why Baton has not. "
            "-c force-master-failover replaces it without the evidence. For a healthy master, see: baton help switchover");
    return {};
}

QStringList commandNames()
{
    QStringList names;
    for (const CommandSpec &spec : commandSpecs()) {
        if (spec.isLocal())
            names += spec.names();
    }
    return names;
}

} // namespace baton

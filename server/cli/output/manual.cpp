// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/output/manual.h"

#include "model/api/commandspec.h"
#include "server/cli/arguments/arguments.h"
#include "server/cli/output/help.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

constexpr auto kIntroduction =
    uR"(`baton -c COMMAND` works directly on the backend and needs no running service. Most commands also work over HTTP, with
`baton --api URL… -c COMMAND` or `orchestrator-client`, whose flags differ (`orchestrator-client -h`).
Jobs are the exception: their commands always ask the service, and take the client's flags.

- Results go to standard output, everything else to standard error. Exit codes: 0 success, 1 failure (see the FATAL line), 2 wrong flag.
- Flags take one or two dashes, and a value after a space or `=`. They end at the first word that is not a flag.
- `-i` defaults to this host. With several instances, the command runs for each in order until one fails. Commands that only
  read also accept a unique part of a host name.
- Name a cluster with `-alias` (name or alias), or one of its servers with `-i`.
- With `-output json`, commands that only read, `-dry-run`, `doctor`, `hooks` and `version` print one JSON document; others refuse
  the flag. It is the matching endpoint's response without the `Code` wrapper: servers are whole instances, and a topology is
  one string. Empty lists are `[]`; `is-`, `in-` and `can-` commands print `true` or `false`. Several instances in `-i` give
  a list of results. Exit codes are unchanged.
)";

QString escaped(const char *text)
{
    return QString::fromUtf8(text).replace(u'<', u"&lt;"_s);
}

QString codes(const char *words)
{
    QStringList list;
    for (const QString &word : QString::fromLatin1(words).split(u' ', Qt::SkipEmptyParts))
        list << u'`' + word + u'`';
    return list.join(u' ');
}

QString synopsis(const CommandSpec &spec)
{
    const QString planFlags = u" -dry-run -confirm"_s;
    QString words = u"%1 %2"_s.arg(QString::fromLatin1(spec.name), QString::fromLatin1(spec.local.flags)).trimmed();
    const bool hasPlan = words.contains(planFlags);
    return u"`%1`%2"_s.arg(words.remove(planFlags), hasPlan ? u"†"_s : QString());
}

QString sentence(const CommandSpec &spec)
{
    QString text = escaped(spec.summary) + u'.';
    if (*spec.details)
        text += u' ' + escaped(spec.details);
    if (*spec.synonyms)
        text += u" Also "_s + codes(spec.synonyms) + u'.';
    return text;
}

/// Text for troff: a leading dot or quote and every backslash and hyphen mean something there.
QString plain(QString text)
{
    text.replace(u'\\', u"\\e"_s).replace(u'-', u"\\-"_s);
    return text.startsWith(u'.') || text.startsWith(u'\'') ? u"\\&"_s + text : text;
}

QString plain(const char *text)
{
    return plain(QString::fromUtf8(text));
}

QString wordsForManualPage()
{
    QString text =
        u".SH VERBS AND OTHER COMMANDS\nThe verbs ask the running service. A change shows its outcome, and asks.\n"
        "Their exit codes: 0 done, 1 failed or refused, 2 wrong usage, 3 the service does not respond, 4 not confirmed.\n"_s;
    for (const CommandSpec &spec : commandSpecs()) {
        if (spec.word.kind != CommandSpec::Word::Kind::None)
            text += u".SS baton %1\n.nf\n%2.fi\n"_s.arg(plain(spec.name), plain(wordHelp(spec)));
    }
    return text;
}

} // namespace

QString manualMarkdown()
{
    QString text = u"# Command reference\n\n<!-- Generated: baton help --markdown -->\n\n"_s;
    text += QString::fromUtf16(kIntroduction) + u"\nCommands marked † also take `-dry-run` and `-confirm`.\n"_s;
    QByteArrayView section;
    for (const CommandSpec &spec : commandSpecs()) {
        if (!spec.isLocal())
            continue;
        if (std::exchange(section, spec.section) != spec.section)
            text += u"\n## %1\n\n"_s.arg(QString::fromLatin1(section));
        text += u"- %1: %2\n"_s.arg(synopsis(spec), sentence(spec));
    }
    text += u"\n## Flags\n\n"_s;
    for (const FlagSpec &spec : flagSpecs())
        text += u"- `-%1`: %2\n"_s.arg(QString::fromLatin1(spec.name), escaped(spec.meaning));
    return text;
}

QString manualPage()
{
    QString text =
        u".\\\" SPDX-FileCopyrightText: 2026 The Baton authors\n"
        ".\\\" SPDX-License-Identifier: GPL-3.0-or-later\n"
        ".\\\" Printed by `baton help --man`; a test keeps it so.\n"
        ".TH BATON 1\n.SH NAME\nbaton \\- watch MySQL and MariaDB replication, recover failed masters\n"
        ".SH SYNOPSIS\n.B baton\nVERB [CLUSTER] [FLAGS]\n.br\n.B baton\n[\\-config FILE] http\n.br\n.B baton\n[\\-config FILE] \\-c COMMAND [FLAGS]\n.br\n"
        ".B baton\n\\-\\-api URL \\-c COMMAND [FLAGS]\n.SH DESCRIPTION\n"_s;
    for (const QString &line : QString::fromUtf16(kIntroduction).remove(u'`').split(u'\n'))
        text += line.startsWith(u"- ") ? u".IP \\(bu 2\n"_s + plain(line.mid(2)) + u'\n'
            : line.isEmpty()           ? QString()
                                       : plain(line.trimmed()) + u'\n';
    text += wordsForManualPage();
    QByteArrayView section;
    for (const CommandSpec &spec : commandSpecs()) {
        if (!spec.isLocal())
            continue;
        if (std::exchange(section, spec.section) != spec.section)
            text += u".SH %1\n"_s.arg(QString::fromLatin1(section).toUpper());
        text += u".TP\n.B %1 %2\n%3.\n"_s.arg(plain(spec.name), plain(spec.local.flags), plain(spec.summary));
        if (*spec.details)
            text += plain(spec.details) + u'\n';
    }
    text += u".SH FLAGS\n"_s;
    for (const FlagSpec &spec : flagSpecs())
        text += u".TP\n.B \\-%1\n%2\n"_s.arg(plain(spec.name), plain(spec.meaning));
    return text;
}

} // namespace baton

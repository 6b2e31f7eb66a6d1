// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/arguments/arguments.h"
#include "server/client/clientarguments.h"
#include "server/client/clientcommands.h"
#include "server/client/clientwords.h"
#include "tests/support/testmain.h"

#include <QFile>
#include <QRegularExpression>

using namespace baton;
using namespace Qt::StringLiterals;

/// The commands in the service's messages. The tables of translations have all of those that a screen can show.
class TstAdvisedCommands : public QObject
{
    Q_OBJECT

    static QString messages()
    {
        QString all;
        for (const QString &name : {u"translations/service.tsv"_s, u"translations/verdicts.tsv"_s}) {
            if (QFile file(name); file.open(QIODevice::ReadOnly))
                all += QString::fromUtf8(file.readAll());
        }
        return all;
    }

    static Status parse(const QStringList &words)
    {
        const std::optional<ClientWords> client = asClientWords(words);
        if (!client) {
            BATON_CHECK(parseArguments(words));
            return findWord(words.first()) ? Status(Done{}) : unknownCommand(words.first());
        }
        BATON_TRY(typed, parseClientArguments(client->words, {}));
        const CommandSpec &command = *findClientCommand(typed.command);
        BATON_TRY(meant, meantFor(command, typed));
        BATON_CHECK(clientPath(QString::fromLatin1(command.remote.request), meant));
        return Done{};
    }

private Q_SLOTS:
    void eachCanBePasted()
    {
        static const QRegularExpression command(u"`baton ([a-z][^`]*%\\d[^`]*)`"_s), duration(u"%\\ds"_s),
            server(u"%\\d|HOST:PORT"_s);
        int count = 0;
        for (const QRegularExpressionMatch &found : command.globalMatch(messages())) {
            const QString line = found.captured(1).replace(duration, u"60s"_s).replace(server, u"db1:3306"_s);
            const Status parsed = parse(line.split(u' '));
            QCOMPARE(parsed.ok() ? line : line + u": "_s + parsed.error().message, line);
            ++count;
        }
        QVERIFY(count > 100);
    }

    void noneLacksItsProgram()
    {
        static const QRegularExpression bare(uR"((?<![\w-])(?<!baton )[a-z-]+ -(i|alias|job) %\d)"_s);
        QCOMPARE(bare.match(messages()).captured(), QString());
    }
};

BATON_TEST(TstAdvisedCommands)
#include "tst_advisedcommands.moc"

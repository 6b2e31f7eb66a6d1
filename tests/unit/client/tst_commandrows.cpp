// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/commands/command.h"
#include "server/cli/output/help.h"
#include "server/client/clientcommands.h"
#include "tests/support/testmain.h"

#include <QDirIterator>
#include <QRegularExpression>

using namespace baton;
using namespace Qt::StringLiterals;

/// Every command is described in one row, and the rest of the program agrees with that row.
class TstCommandRows : public QObject
{
    Q_OBJECT

    using Runs = CommandSpec::Runs;

    static QString textOf(std::string_view view) { return QString::fromLatin1(view.data(), qsizetype(view.size())); }

    /// The endpoint that a request of the client reaches when all its values are given; null if there is none.
    static const Operation *endpointOf(QString request)
    {
        static const QRegularExpression server(uR"(\{[id]\??\})"_s);
        static const QRegularExpression value(uR"(\{\w\??\}|:\w+)"_s);
        static const QRegularExpression query(u"[?#].*"_s);
        const QString wanted = u"/api/"_s + request.replace(server, u"*/*"_s).replace(value, u"*"_s).remove(query);
        for (const Operation &endpoint : operations()) {
            for (const std::string_view path : endpoint.paths) {
                if (textOf(path).replace(value, u"*"_s) == wanted)
                    return &endpoint;
            }
        }
        return nullptr;
    }

    static bool isInARow(const Operation &endpoint)
    {
        return std::ranges::any_of(commandSpecs(), [&endpoint](const CommandSpec &spec) {
            return std::ranges::count(spec.endpoints, endpoint.id, &Operation::id) > 0;
        });
    }

    /// The commands that a source names in string literals, other than to bind a function. Names without a hyphen, such as `tag`,
    /// are also flags and members of JSON, and do not count.
    static QStringList commandsNamedIn(const QString &source)
    {
        static const QRegularExpression binding(uR"(\{"[a-z-]+", \w+\})"_s);
        static const QRegularExpression literal(uR"re("([a-z]+(?:-[a-z]+)+)")re"_s);
        QStringList named;
        for (const QRegularExpressionMatch &match : literal.globalMatch(QString(source).remove(binding))) {
            if (findCommand(match.captured(1)) || findClientCommand(match.captured(1)))
                named << match.captured(1);
        }
        return named;
    }

private Q_SLOTS:
    void noCommandIsDescribedOutsideItsRow()
    {
        QCOMPARE(commandsNamedIn(uR"(if (command == u"which-api") return {"begin-downtime", beginDowntime};)"_s),
                 QStringList(u"which-api"_s));
        // The drill runs commands. The last one names endpoints of orchestrator, which are called like commands.
        const QStringList tables{u"commandrows.cpp"_s, u"changecommands.cpp"_s, u"wordrows.cpp"_s, u"drill.cpp"_s,
                                 u"comparecommand.cpp"_s};
        QStringList found;
        for (const QString &directory : {u"model/api"_s, u"server/cli"_s, u"server/client"_s}) {
            QDirIterator files(directory, {u"*.cpp"_s, u"*.h"_s}, QDir::Files, QDirIterator::Subdirectories);
            QVERIFY2(files.hasNext(), "run this test in the root of the repository");
            while (files.hasNext()) {
                QFile file(files.next());
                QVERIFY(file.open(QIODevice::ReadOnly));
                if (tables.contains(files.fileName()))
                    continue;
                for (const QString &name : commandsNamedIn(QString::fromUtf8(file.readAll())))
                    found << u"%1 names %2"_s.arg(file.fileName(), name);
            }
        }
        QCOMPARE(found.join(u"; "), QString());
    }

    void everyNameHasOneRow()
    {
        for (const CommandSpec &spec : commandSpecs()) {
            QVERIFY2(*spec.summary && !QByteArrayView(spec.summary).endsWith('.'), spec.name);
            QVERIFY2(!spec.isRemote() || findClientCommand(QString::fromLatin1(spec.name)) == &spec, spec.name);
            for (const QString &name : spec.names())
                QVERIFY2(!spec.isLocal() || findCommand(name) == &spec, qPrintable(name));
            for (const char *other : {spec.remote.jsonOf, spec.remote.schedules})
                QVERIFY2(!*other || findClientCommand(QString::fromLatin1(other)), other);
        }
    }

    void everyRowHasOneFunctionOfItsKind()
    {
        QStringList rows;
        for (const CommandSpec &spec : commandSpecs()) {
            if (spec.isLocal() && spec.local.runs != Runs::InService)
                rows << QString::fromLatin1(spec.name) + (spec.local.runs == Runs::Alone ? u" alone"_s : QString());
        }
        for (const CommandFunction &function : commandFunctions()) {
            const bool isAlone = std::holds_alternative<CommandFunction::Alone>(function.run);
            QVERIFY2(rows.removeOne(QString::fromLatin1(function.name) + (isAlone ? u" alone"_s : QString())),
                     function.name);
        }
        QCOMPARE(rows, QStringList());
    }

    void everyRequestReachesAnEndpointOfARow()
    {
        static const QRegularExpression parameter(uR"([?&]([\w-]+)=)"_s);
        for (const CommandSpec &spec : commandSpecs()) {
            for (const QString &request : QString::fromLatin1(spec.remote.request).split(u'|', Qt::SkipEmptyParts)) {
                const Operation *endpoint = endpointOf(request);
                QVERIFY2(endpoint, qPrintable(request));
                // raft-leader-hostname reads the node's health, which exists for monitoring.
                QVERIFY2(isInARow(*endpoint) || endpoint->id == OperationId::Health, qPrintable(request));
                QVERIFY2(spec.effect == CommandSpec::Effect::Reads || endpoint->right == Right::Write, spec.name);
                for (const QRegularExpressionMatch &match : parameter.globalMatch(request)) {
                    const std::string name = match.captured(1).toStdString();
                    QVERIFY2(std::ranges::count(endpoint->query, name, &QueryParameter::name) == 1,
                             qPrintable(request));
                }
            }
        }
    }

    void flagsOfRowsExist()
    {
        for (const CommandSpec &spec : commandSpecs()) {
            for (const QString &flag : QString::fromLatin1(spec.local.flags).split(u' ', Qt::SkipEmptyParts)) {
                const QStringList words{flag + u"=true"_s};
                const bool exists = spec.local.runs == Runs::InService ? parseClientArguments(words, {}).ok()
                                                                       : parseArguments(words).ok();
                QVERIFY2(exists, qPrintable(QString::fromLatin1(spec.name) + u' ' + flag));
            }
        }
    }

    void bothHelpsListTheJobsInTheSameWords()
    {
        for (const QString &help : {commandListing(), clientHelp()})
            QVERIFY(help.simplified().contains(u"schedule-switchover Schedule a switchover for the time -at"));
    }

    void theClientsHelpSaysWhereItPrintsSomethingElse()
    {
        const QString line = clientHelp().split(u'\n').filter(u"  graceful-master-takeover "_s).value(0);
        QVERIFY2(line.endsWith(u"(prints no position)"), qPrintable(line));
    }
};

BATON_TEST(TstCommandRows)
#include "tst_commandrows.moc"

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/changecommands.h"
#include "tests/support/testmain.h"

#include <QFile>
#include <QRegularExpression>

using namespace baton;
using namespace Qt::StringLiterals;

/// The console's words for changes stand in QML, where they are translated. Here they are held to the rows of changeCommands().
class TstChangeWords : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void everyRowIsOfferedOrLeftOutOnPurpose()
    {
        // Replicas are moved by dragging, which also makes a planned switch; a dead master is replaced by force-master-failover.
        QStringList known = offered()
            + QStringList{u"graceful-master-takeover"_s,
                          u"graceful-master-takeover-auto"_s,
                          u"make-local-master"_s,
                          u"make-master"_s,
                          u"recover"_s,
                          u"recover-lite"_s,
                          u"detach-replica-master-host"_s,
                          u"reattach-replica-master-host"_s};
        for (const ChangeCommand &row : changeCommands()) {
            if (!QByteArrayView(row.section).endsWith("relocation"))
                QVERIFY2(known.removeOne(QString::fromLatin1(row.name)), row.name);
        }
        QCOMPARE(known.join(u' '), QString());
    }

    void exactlyWhatIsOfferedHasALabel()
    {
        QStringList labelled =
            found(partOf(kPlans, u"function act(", u"default:"), u"case \"([^\"]+)\": return qsTr"_s);
        QStringList verbs = offered();
        labelled.sort();
        verbs.sort();
        QCOMPARE(labelled, verbs);
    }

    void everyButtonAsksByARouteOfItsRow()
    {
        for (const QString &verb : offered()) {
            const ChangeCommand *row = changeCommand(verb);
            QVERIFY2(row, qPrintable(verb));
            const int more = row->destination == ChangeCommand::Destination::Needed ? 2
                : withField().contains(verb) || verb == u"purge-binary-logs"        ? 1
                                                                                    : 0;
            const QRegularExpression asked(u"^/api/%1/:host/:port(/:\\w+){%2}$"_s.arg(verb).arg(more));
            const auto fits = [&](std::string_view path) { return asked.match(QString::fromLatin1(path)).hasMatch(); };
            QVERIFY2(std::any_of(row->route.paths.cbegin(), row->route.paths.cend(), fits),
                     qPrintable(asked.pattern()));
        }
    }

    void whatIsTreatedApartIsARow()
    {
        const QString compared = u"(?:case|verb ===) \"([^\"]+)\""_s;
        for (const QString &part : {partOf(kPlans, u"function sentence(", u"function actGroup("),
                                    partOf(kPlans, u"function drop(", u"function methodName("),
                                    partOf(u"qml/texts/Acts.qml"_s, u"QtObject", u"\n}")}) {
            const QStringList verbs = found(part, compared);
            QVERIFY(!verbs.isEmpty());
            for (const QString &verb : verbs)
                QVERIFY2(changeCommand(verb), qPrintable(verb));
        }
    }

private:
    static inline const QString kPlans = u"qml/texts/Plans.qml"_s;

    /// Empty when the file has no such part.
    static QString partOf(const QString &path, QStringView from, QStringView to)
    {
        QFile file(path);
        const QString text = file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
        return text.section(from.toString(), 1).section(to.toString(), 0, 0);
    }
    static QStringList found(const QString &text, const QString &pattern)
    {
        QStringList words;
        for (const QRegularExpressionMatch &match : QRegularExpression(pattern).globalMatch(text))
            words << match.captured(1);
        return words;
    }
    static QStringList verbsIn(const QString &list) { return found(list, u"(?<!name: )\"([\\w-]+)\""_s); }
    /// TendingDialog and SessionsDialog find their values.
    static QStringList withField() { return {u"delay-replication"_s, u"kill-query"_s, u"kill-session"_s}; }
    static QStringList offered() { return verbsIn(partOf(kPlans, u"property var acts:", u"function")) + withField(); }
};

BATON_TEST(TstChangeWords)
#include "tst_changewords.moc"

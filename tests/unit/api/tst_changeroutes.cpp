// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/changecommands.h"
#include "tests/support/testmain.h"
#include "tests/unit/api/servicefixture.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

using Twice = ChangeRoute::Twice;

namespace {

/// Writes down the changes that it is asked for.
class ChangesTwin final : public ChangesByHand
{
public:
    Result<Plan> preview(const ChangeOrder &order) override
    {
        const std::lock_guard lock(m_mutex);
        m_previewed << order;
        return Plan();
    }
    ChangeEnd carryOut(const ChangeOrder &order, const QString &confirmed, const ChangeRequest &request) override
    {
        const std::lock_guard lock(m_mutex);
        m_carriedOut << Asked{order, confirmed, request};
        return {};
    }
    ChangeEnd toldAgain(const ChangeRequest &, const Error &why) override { return {why}; }
    Result<InstanceKey> successorOf(const InstanceKey &, const Error &why) override { return why; }

    struct Asked {
        ChangeOrder order;
        QString confirmed;
        ChangeRequest request;
    };
    QList<Asked> takeCarriedOut()
    {
        const std::lock_guard lock(m_mutex);
        return std::exchange(m_carriedOut, {});
    }
    QList<ChangeOrder> takePreviewed()
    {
        const std::lock_guard lock(m_mutex);
        return std::exchange(m_previewed, {});
    }

private:
    std::mutex m_mutex;
    QList<Asked> m_carriedOut;
    QList<ChangeOrder> m_previewed;
};

/// A path of the API with real names in it.
QByteArray filled(std::string_view path)
{
    QByteArray text(path.data(), qsizetype(path.size()));
    for (const auto &[part, value] :
         std::initializer_list<std::pair<const char *, const char *>>{{":host/:port", "db2/3302"},
                                                                      {":belowHost/:belowPort", "db3/3303"},
                                                                      {":siblingHost/:siblingPort", "db3/3303"},
                                                                      {":designatedHost/:designatedPort", "db3/3303"},
                                                                      {":clusterHint", "main"},
                                                                      {":logFile", "binlog.000002"},
                                                                      {":seconds", "60"},
                                                                      {":process", "7"}})
        text.replace(part, value);
    return text;
}

} // namespace

/// Every route that changes topologies: what it orders.
class TstChangeRoutes : public QObject
{
    Q_OBJECT

    ChangesTwin m_changes;
    ServiceFixture m_fixture{{}, [this](ServiceFixture &made) { made.changing = &m_changes; }};

private Q_SLOTS:
    void everyPathOrdersWhatItSays_data()
    {
        QTest::addColumn<const ChangeCommand *>("command");
        QTest::addColumn<QByteArray>("path");
        for (const ChangeCommand &command : changeCommands()) {
            if (!command.route.hasChangeHandler())
                continue;
            for (const std::string_view path : command.route.paths)
                QTest::newRow(std::string(path).c_str()) << &command << filled(path);
        }
    }
    void everyPathOrdersWhatItSays()
    {
        QFETCH(const ChangeCommand *, command);
        QFETCH(QByteArray, path);
        QVERIFY2(!path.contains(':'), path.constData());
        ChangeOrder wanted{QString::fromLatin1(command->name),
                           path.contains("db2") ? InstanceKey{u"db2"_s, 3302} : InstanceKey{u"db1"_s, 3301}};
        wanted.from = u"127.0.0.1"_s;
        if (path.contains("db3"))
            wanted.destination = {u"db3"_s, 3303};
        for (const char *value : {"binlog.000002", "60", "7"}) {
            if (path.endsWith(QByteArray("/") + value))
                wanted.value = QString::fromLatin1(value);
        }

        QCOMPARE(m_fixture.ask("POST " + path + "?plan=1").status, 200);
        const QList<ChangeOrder> previewed = m_changes.takePreviewed();
        QCOMPARE(previewed.size(), 1);
        wanted.by = previewed.first().by;
        QVERIFY(previewed.first() == wanted);
        QCOMPARE(m_changes.takeCarriedOut().size(), 0);
        QCOMPARE(m_fixture.ask("POST " + path).status, 200);
        QCOMPARE(m_fixture.ask("POST " + path + "?force=true&confirm=seen&id=x7&pattern=%5Edb").status, 200);
        const QList<ChangesTwin::Asked> asked = m_changes.takeCarriedOut();
        QCOMPARE(asked.size(), 2);
        QCOMPARE(asked.first().order.toString(), wanted.toString());
        QVERIFY(asked.first().order == wanted);
        QCOMPARE(asked.first().confirmed, QString());
        // Sent again after a lost answer it must not do more: without an id it is known by its text.
        QCOMPARE(asked.first().request.text.isEmpty(), command->route.twice == Twice::IsOnce);
        wanted.force = true;
        wanted.pattern = u"^db"_s;
        QVERIFY(asked.last().order == wanted);
        QCOMPARE(asked.last().confirmed, u"seen"_s);
        QCOMPARE(asked.last().request.id, u"x7"_s);
        QVERIFY2(asked.last().request.text.contains(u"pattern"_s), "what differs in its query is another request");
    }
};

BATON_TEST(TstChangeRoutes)
#include "tst_changeroutes.moc"

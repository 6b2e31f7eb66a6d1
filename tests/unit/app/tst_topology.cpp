// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/models/shownservers.h"
#include "app/models/topologymodel.h"
#include "tests/unit/app/storetest.h"

#include <QAbstractItemModelTester>
#include <QSignalSpy>

using namespace baton;
using namespace baton::test;
using namespace baton::ui;

class TstTopology : public StoreTest
{
    Q_OBJECT

private Q_SLOTS:
    void init() { begin(); }
    void drawingHasEverybody();
    void rowsKeepTheirIdentity();
    void movedReplicaGlides();
    void lagMovesNobody();
    void onlyWhoIsInViewIsShown();
    void arrowsWalk();
    void linesTellTheState();
    void drawingFollowsARenamedCluster();
    void aFrameTellsOnlyOfWhatChanged();
    void eachDataCenterHasABand();
    void whatMostServersHaveIsShared();
    void aPreviewIsTheTreeAfterwards();
    void aRunningPlanMovesNobodyAgain();
    void aServerThatLeavesIsMarked();
    void aPlanThatMovesNobodyHereIsNotDrawn();
};

static QString keyAt(const TopologyModel &model, int row)
{
    return model.value(row, "key").toString();
}

static QPointF placeOf(const TopologyModel &model, const char *key)
{
    const int row = model.indexOf(words(key));
    return {model.value(row, "x").toDouble(), model.value(row, "y").toDouble()};
}

void TstTopology::drawingHasEverybody()
{
    TopologyModel model;
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    model.listenTo(m_store.get());
    QCOMPARE(model.count(), 0);
    model.setCluster(words("m:3306"));
    QCOMPARE(model.count(), 4);
    QCOMPARE(model.rootKey(), words("m:3306"));
    QCOMPARE(model.value(model.indexOf(words("b:3306")), "role").toInt(), int(ServerRole::Intermediate));
    QCOMPARE(model.value(model.indexOf(words("c:3306")), "depth").toInt(), 2);
    QVERIFY(model.contentWidth() >= 3 * model.nodeWidth());
    QVERIFY(model.get(words("nobody:3306")).isNull());
    const QVariantMap a = model.get(words("a:3306")).toMap();
    QCOMPARE(a[words("parentKey")].toString(), words("m:3306"));
    QCOMPARE(a[words("lagSeconds")].toDouble(), 0.0);
    QVERIFY(a[words("downtimeEndMs")].isValid() && a[words("downtimeEndMs")].isNull());
    model.setCluster({});
    QCOMPARE(model.count(), 0);
}

void TstTopology::rowsKeepTheirIdentity()
{
    TopologyModel model;
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    model.listenTo(m_store.get());
    model.setCluster(words("m:3306"));
    QSignalSpy resets(&model, &QAbstractItemModel::modelReset);
    QHash<QString, QPersistentModelIndex> rows;
    for (int i = 0; i < model.count(); ++i)
        rows.insert(keyAt(model, i), model.index(i));
    tell(serverChange(next(), server("a2"))); // by name it belongs between others, but new rows are appended
    tell(serverChange(next(), server("c", "a")));
    tell(changeOf(next(), "instance-removed", {{words("key"), keyJson(words("b"))}}));
    tell(snapshotOf({serverJson(words("m"), {}, words("m")), server("a"), server("c"), server("d")}, 7, 0));
    QCOMPARE(resets.count(), 0);
    QCOMPARE(model.count(), 4);
    for (const char *key : {"m:3306", "a:3306", "c:3306"}) {
        QVERIFY(rows[words(key)].isValid());
        QCOMPARE(keyAt(model, rows[words(key)].row()), words(key));
    }
    QVERIFY(!rows[words("b:3306")].isValid());
}

void TstTopology::movedReplicaGlides()
{
    TopologyModel model;
    model.listenTo(m_store.get());
    model.setCluster(words("m:3306"));
    QVERIFY(model.atRest()); // the first drawing stands
    const QPointF before = placeOf(model, "c:3306");
    tell(serverChange(next(), server("c", "a")));
    QVERIFY(!model.atRest());
    QVERIFY(placeOf(model, "c:3306") == before || placeOf(model, "c:3306") != QPointF());
    QTRY_VERIFY(model.atRest());
    QVERIFY(placeOf(model, "c:3306") != before);
    QCOMPARE(placeOf(model, "c:3306").y(), placeOf(model, "a:3306").y());
    model.setMoveMs(0);
    tell(serverChange(next(), server("c", "b")));
    QVERIFY(model.atRest());
    QCOMPARE(placeOf(model, "c:3306").y(), placeOf(model, "b:3306").y());
}

void TstTopology::lagMovesNobody()
{
    TopologyModel model;
    model.listenTo(m_store.get());
    model.setCluster(words("m:3306"));
    QSignalSpy changes(&model, &QAbstractItemModel::dataChanged);
    const QPointF before = placeOf(model, "a:3306");
    const QJsonObject lag{{words("Int64"), 99}, {words("Valid"), true}};
    tell(serverChange(next(), server("a", "m", {{words("ReplicationLagSeconds"), lag}})));
    QCOMPARE(changes.count(), 1); // only its own row
    QCOMPARE(changes[0][0].toModelIndex().row(), model.indexOf(words("a:3306")));
    QVERIFY(model.atRest());
    QCOMPARE(placeOf(model, "a:3306"), before);
}

void TstTopology::onlyWhoIsInViewIsShown()
{
    TopologyModel model;
    model.listenTo(m_store.get());
    model.setMoveMs(0);
    model.setCluster(words("m:3306"));
    ShownServers shown;
    const QAbstractItemModelTester tester(&shown, QAbstractItemModelTester::FailureReportingMode::Fatal);
    shown.setTopology(&model);
    QCOMPARE(shown.rowCount(), 0);
    shown.setArea(model.placeOf(words("m:3306")));
    QCOMPARE(shown.rowCount(), 1);
    QCOMPARE(shown.index(0, 0).data(shown.roleNames().key("key")).toString(), words("m:3306"));
    shown.setArea(QRectF(0, 0, model.contentWidth(), model.contentHeight()));
    QCOMPARE(shown.rowCount(), 4);
    QCOMPARE(model.keyAt(model.placeOf(words("c:3306")).center().x(), model.placeOf(words("c:3306")).center().y()),
             words("c:3306"));
    QCOMPARE(model.keyAt(-5, -5), QString());
    // Servers that move into view are shown, those that move out are not.
    shown.setArea(model.placeOf(words("a:3306")));
    tell(serverChange(next(), server("c", "m")));
    tell(changeOf(next(), "instance-removed", {{words("key"), keyJson(words("a"))}}));
    QCOMPARE(shown.rowCount(), 1);
    QCOMPARE(model.sizeWith(model.metrics()), QSizeF(model.contentWidth(), model.contentHeight()));
}

void TstTopology::arrowsWalk()
{
    TopologyModel model;
    model.listenTo(m_store.get());
    model.setCluster(words("m:3306"));
    QCOMPARE(model.neighbour({}, Direction::Right), words("m:3306"));
    QCOMPARE(model.neighbour(words("m:3306"), Direction::Right), words("a:3306"));
    QCOMPARE(model.neighbour(words("a:3306"), Direction::Down), words("b:3306"));
    QCOMPARE(model.neighbour(words("b:3306"), Direction::Right), words("c:3306"));
    QCOMPARE(model.neighbour(words("c:3306"), Direction::Left), words("b:3306"));
    QCOMPARE(model.neighbour(words("b:3306"), Direction::Left), words("m:3306"));
    QCOMPARE(model.neighbour(words("m:3306"), Direction::Left), QString());
}

void TstTopology::linesTellTheState()
{
    TopologyModel model;
    model.listenTo(m_store.get());
    model.setMoveMs(0);
    model.setCluster(words("m:3306"));
    const auto count = [&](EdgeStyle::Value style) { return int(model.edges()->edges()[style].size()); };
    QCOMPARE(count(EdgeStyle::Solid), 3);
    tell(serverChange(next(), server("a", "m", {{words("ReplicationSQLThreadState"), 0}})));
    QCOMPARE(count(EdgeStyle::Dashed), 1);
    tell(serverChange(
        next(), server("b", "m", {{words("SemiSyncReplicaEnabled"), true}, {words("SemiSyncReplicaStatus"), true}})));
    QCOMPARE(count(EdgeStyle::Thick), 1);
    tell(verdictsChange(next(), "m", {verdictJson("a", "warning")}));
    QCOMPARE(model.worstKey(), words("a:3306"));
    // The master dies: its replicas still report the same, but receive nothing any more.
    tell(serverChange(next(), serverJson(words("m"), {}, words("m"), {{words("contact"), words("unreachable")}})));
    QCOMPARE(count(EdgeStyle::Thick), 0);
    QCOMPARE(count(EdgeStyle::Dotted), 1);
    QCOMPARE(count(EdgeStyle::Solid), 1); // from b to c
    tell(verdictsChange(next(), "m", {verdictJson("a", "warning"), verdictJson("m", "failed")}));
    QCOMPARE(model.worstKey(), words("m:3306"));
}

void TstTopology::drawingFollowsARenamedCluster()
{
    TopologyModel model;
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    model.listenTo(m_store.get());
    model.setCluster(words("m:3306"));
    QSignalSpy renamed(&model, &TopologyModel::clusterChanged);
    for (const char *host : {"b", "a", "c"}) {
        const QString master = words(host) == u"b" ? QString() : words("b");
        QCOMPARE(m_store->take(serverChange(next(), serverJson(words(host), master, words("b")))).reading,
                 Reading::Applied);
    }
    m_store->flush();
    QCOMPARE(model.cluster(), words("b:3306"));
    QCOMPARE(renamed.count(), 1);
    QCOMPARE(model.count(), 3);
    QCOMPARE(model.rootKey(), words("b:3306"));
}

/// 200 changes a second must cost little: a frame with ten of them updates ten rows, not two thousand.
void TstTopology::aFrameTellsOnlyOfWhatChanged()
{
    QList<QJsonObject> servers{serverJson(words("m"), {}, words("m"))};
    for (int i = 0; i < 2000; ++i)
        servers << serverJson(QStringLiteral("r%1").arg(i),
                              i % 50 ? QStringLiteral("r%1").arg(i / 50 * 50) : words("m"), words("m"));
    TopologyModel model;
    model.listenTo(m_store.get());
    model.setCluster(words("m:3306"));
    tell(snapshotOf(servers, 3, 0));
    QCOMPARE(model.count(), 2001);
    const QSignalSpy reset(&model, &QAbstractItemModel::modelReset);
    int told = 0;
    connect(&model, &QAbstractItemModel::dataChanged, &model,
            [&told](const QModelIndex &first, const QModelIndex &last) { told += last.row() - first.row() + 1; });
    for (int i = 1; i <= 10; ++i) {
        const auto server =
            serverJson(QStringLiteral("r%1").arg(i), words("r0"), words("m"), {{words("ReadOnly"), true}});
        m_store->take(changeOf(next(), "instance-changed", {{words("server"), server}}, 3));
    }
    m_store->flush();
    QCOMPARE(told, 10);
    QCOMPARE(reset.count(), 0);
}

static QString textOf(const TopologyModel &model, const char *key, const char *role)
{
    return model.value(model.indexOf(words(key)), role).toString();
}

/// An entry of `afterwards.servers`.
static QVariant planned(const char *host, const char *source, bool moved)
{
    const bool isRoot = words(source).isEmpty();
    return QVariantMap{{words("server"), words(host) + words(":3306")},
                       {words("source"), isRoot ? QString() : words(source) + words(":3306")},
                       {words("depth"), isRoot ? 0 : 1},
                       {words("readOnly"), !isRoot},
                       {words("moved"), moved}};
}

static QVariantList switchoverToB()
{
    return {planned("b", "", true), planned("a", "b", true), planned("m", "b", true), planned("c", "b", false)};
}

void TstTopology::eachDataCenterHasABand()
{
    TopologyModel model;
    model.listenTo(m_store.get());
    model.setMoveMs(0);
    model.setCluster(words("m:3306"));
    QCOMPARE(model.bands().size(), 0);
    tell(serverChange(next(), server("m", "", {{words("DataCenter"), words("fra")}})));
    tell(serverChange(next(), server("c", "b", {{words("DataCenter"), words("ams")}})));
    QCOMPARE(model.bands().size(), 3);
    int number = 0;
    for (const char *key : {"c:3306", "m:3306", "a:3306"}) {
        const QVariantMap band = model.bands().at(number++).toMap();
        QCOMPARE(band[words("name")].toString(), textOf(model, key, "dataCenter"));
        const double below = placeOf(model, key).y() - band[words("top")].toDouble();
        QVERIFY(below > 0 && below < band[words("height")].toDouble());
    }
    model.setBanded(false);
    QCOMPARE(model.bands().size(), 0);
}

void TstTopology::whatMostServersHaveIsShared()
{
    TopologyModel model;
    model.listenTo(m_store.get());
    model.setCluster(words("m:3306"));
    const QJsonObject upgraded{{words("Version"), words("8.4.3-log")}};
    tell(serverChange(next(), server("a", "m", upgraded)));
    QCOMPARE(model.shared().value(words("version")).toString(), words("8.0.36"));
    QVERIFY(!model.shared().value(words("isUniform")).toBool());
    tell(serverChange(next(), server("b", "m", upgraded)));
    QVERIFY(!model.shared().contains(words("version")));
    QCOMPARE(model.shared().value(words("binlogFormat")).toString(), words("ROW"));
}

void TstTopology::aPreviewIsTheTreeAfterwards()
{
    TopologyModel model;
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    model.listenTo(m_store.get());
    model.setMoveMs(0);
    model.setCluster(words("m:3306"));
    tell(verdictsChange(next(), "m", {verdictJson("b", "ok", {words("next-master")})}));
    model.setPlanned(switchoverToB());
    const QSizeF room = model.sizeWith(model.metrics());
    QVERIFY(model.awaitsMoves());
    QCOMPARE(model.rootKey(), words("m:3306"));
    QCOMPARE(textOf(model, "b:3306", "move"), words("master"));
    QCOMPARE(textOf(model, "m:3306", "move"), words("source"));
    QCOMPARE(textOf(model, "c:3306", "move"), QString());
    model.setPlanView(TopologyModel::Afterwards);
    QCOMPARE(model.rootKey(), words("b:3306"));
    const ServerFacts &old = model.factsAt(model.indexOf(words("m:3306")));
    QVERIFY(old.readOnly && old.role == ServerRole::Replica);
    QCOMPARE(model.factsAt(model.indexOf(words("b:3306"))).roles, QStringList());
    QCOMPARE(model.edges()->countOf(EdgeStyle::Planned), 2);
    QCOMPARE(model.sizeWith(model.metrics()), room); // so comparing the two does not change the zoom
    model.setPlanned({});
    QCOMPARE(model.rootKey(), words("m:3306"));
    QCOMPARE(textOf(model, "b:3306", "move"), QString());
}

void TstTopology::aRunningPlanMovesNobodyAgain()
{
    TopologyModel model;
    model.listenTo(m_store.get());
    model.setMoveMs(0);
    model.setCluster(words("m:3306"));
    model.setPlanned(switchoverToB());
    model.setPlanView(TopologyModel::Underway);
    const auto places = [&model] {
        return QList{placeOf(model, "m:3306"), placeOf(model, "a:3306"), placeOf(model, "b:3306"),
                     placeOf(model, "c:3306")};
    };
    const QList<QPointF> promised = places();
    QCOMPARE(model.factsAt(model.indexOf(words("m:3306"))).role, ServerRole::Master);
    const QString b = words("b");
    for (const QJsonObject &step : {server("a", "b"), serverJson(b, {}, b), serverJson(words("a"), b, b),
                                    serverJson(words("c"), b, b), serverJson(words("m"), b, b)}) {
        QVERIFY(model.awaitsMoves());
        tell(serverChange(next(), step));
        QCOMPARE(places(), promised);
    }
    QVERIFY(!model.awaitsMoves());
    model.setPlanned({});
    QCOMPARE(places(), promised);
}

void TstTopology::aServerThatLeavesIsMarked()
{
    TopologyModel model;
    model.listenTo(m_store.get());
    model.setMoveMs(0);
    model.setCluster(words("m:3306"));
    model.setPlanView(TopologyModel::Afterwards);
    model.setPlanned({planned("b", "", true), planned("a", "b", true), planned("c", "b", false)});
    QCOMPARE(textOf(model, "m:3306", "move"), words("leaves"));
    QCOMPARE(model.rootKey(), words("b:3306"));
    model.setPlanned({planned("m", "", false), planned("a", "m", false), planned("b", "m", false)});
    QCOMPARE(textOf(model, "c:3306", "move"), words("leaves"));
    QCOMPARE(placeOf(model, "c:3306").x(), 0.0);
}

void TstTopology::aPlanThatMovesNobodyHereIsNotDrawn()
{
    TopologyModel model;
    model.listenTo(m_store.get());
    model.setCluster(words("m:3306"));
    model.setPlanView(TopologyModel::Afterwards);
    tell(serverChange(next(), serverJson(words("x"), {}, words("x"))));
    tell(verdictsChange(next(), "m", {verdictJson("a", "warning")}));
    const QVariantList same{planned("m", "", false), planned("a", "m", false), planned("b", "m", false),
                            planned("c", "b", false)};
    for (const QVariantList &servers : {same, QVariantList{planned("x", "y", true)}}) {
        model.setPlanned(servers);
        QVERIFY(!model.awaitsMoves());
        QCOMPARE(model.count(), 4);
        QCOMPARE(model.worstKey(), words("a:3306"));
    }
}

BATON_TEST(TstTopology)
#include "tst_topology.moc"

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/layout/treelayout.h"
#include "tests/support/testmain.h"

#include <QRectF>
#include <random>

using namespace baton;

class TstLayout : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void properties_data();
    void properties();
    void masterStandsInTheMiddle();
    void coMastersAreNeighbours();
    void leavesStandInABlock();
    void strangersJoiningMoveNobodyAside();
    void edgesAvoidServers_data() { properties_data(); }
    void edgesAvoidServers();
    void linesOfTwoMastersNeverCoincide_data() { properties_data(); }
    void linesOfTwoMastersNeverCoincide();
    void manyHaveTheShapeOfAScreen();
};

static const LayoutMetrics kMetrics{};

static QRectF rectOf(const Layout &layout, int node)
{
    return {layout.places[node], QSizeF(kMetrics.nodeWidth, kMetrics.nodeHeight)};
}

/// Random graphs in which each node has at most one master: trees, rings, rings with trees, single nodes, nodes that
/// are their own master.
static QList<int> randomParents(int count, unsigned seed)
{
    std::minstd_rand chance(seed);
    QList<int> parents;
    for (int i = 0; i < count; ++i) {
        const int kind = int(chance() % 10);
        parents << (kind == 0 ? -1 : kind < 5 ? int(chance() % unsigned(count)) : int(chance() % unsigned(i / 4 + 1)));
    }
    return parents;
}

/// One master, `masters` replicas of it, each with `leaves` replicas.
static QList<int> mastersWithLeaves(int masters, int leaves)
{
    QList<int> parents{-1};
    parents += QList<int>(masters, 0);
    for (int i = 0; i < masters * leaves; ++i)
        parents << 1 + i % masters;
    return parents;
}

/// Numbers from 0 without a gap; none for a `count` of 0.
static QList<int> randomBands(qsizetype nodes, int count)
{
    std::minstd_rand chance(unsigned(nodes + count));
    QList<int> bands;
    for (int i = 0; count > 0 && i < nodes; ++i)
        bands << (i < count ? i : int(chance() % unsigned(count)));
    std::ranges::shuffle(bands, chance);
    return bands;
}

void TstLayout::properties_data()
{
    QTest::addColumn<QList<int>>("parents");
    QTest::addColumn<QList<int>>("bands");
    const auto rows = [](const char *name, const QList<int> &parents) {
        for (const int count : {0, 1, 3})
            QTest::addRow("%s, %d bands", name, count) << parents << randomBands(parents.size(), count);
    };
    rows("nobody", {});
    rows("one", {-1});
    rows("its own master", {0});
    rows("chain", {-1, 0, 1, 2, 3});
    rows("chain backwards", {1, 2, 3, 4, -1});
    rows("star", {-1, 0, 0, 0, 0});
    rows("big star", QList<int>(70, 0));
    rows("pair", {1, 0});
    rows("pair with replicas", {1, 0, 0, 0, 1, 1, 4});
    rows("ring of five", {1, 2, 3, 4, 0, 2, 2});
    rows("loners", {-1, -1, -1, -1});
    rows("forty masters with leaves", mastersWithLeaves(40, 1));
    rows("twelve masters with blocks", mastersWithLeaves(12, 20));
    rows("two trees and a ring", {-1, 0, -1, 2, 5, 4, 4});
    for (unsigned seed = 1; seed <= 200; ++seed) {
        const int count = int(seed % 90) + 2;
        QTest::addRow("random %u", seed) << randomParents(count, seed) << randomBands(count, int(seed % 5));
    }
    QTest::newRow("a random five hundred") << randomParents(500, 99) << randomBands(500, 4);
}

void TstLayout::properties()
{
    QFETCH(QList<int>, parents);
    QFETCH(QList<int>, bands);
    const Layout layout = arrange(parents, kMetrics, bands);
    for (qsizetype band = 1; band < layout.bands.size(); ++band)
        QVERIFY(layout.bands[band - 1].bottom() < layout.bands[band].top());
    for (int node = 0; node < bands.size(); ++node)
        QVERIFY(layout.bands[bands[node]].contains(rectOf(layout, node)));
    QCOMPARE(layout.places.size(), parents.size());
    const QRectF bounds(QPointF(0, 0), layout.size);
    QList<int> byHeight(parents.size());
    std::iota(byHeight.begin(), byHeight.end(), 0);
    std::sort(byHeight.begin(), byHeight.end(),
              [&](int a, int b) { return layout.places[a].y() < layout.places[b].y(); });
    for (qsizetype i = 0; i < byHeight.size(); ++i) {
        const int node = byHeight[i];
        QVERIFY(bounds.contains(rectOf(layout, node)));
        for (qsizetype j = i + 1; j < byHeight.size(); ++j) {
            if (layout.places[byHeight[j]].y() >= layout.places[node].y() + kMetrics.nodeHeight)
                break;
            QVERIFY2(!rectOf(layout, node).intersects(rectOf(layout, byHeight[j])),
                     qPrintable(QStringLiteral("%1 overlaps %2").arg(node).arg(byHeight[j])));
        }
        const int parent = parents[node];
        const bool root = parent < 0 || layout.ringPlaces[node] > 0;
        QCOMPARE(layout.depths[node], root ? 0 : layout.depths[parent] + 1);
        if (root)
            QCOMPARE(layout.places[node].x(), 0.0);
        else
            QVERIFY(layout.places[node].x() >= rectOf(layout, parent).right() + kMetrics.columnGap);
    }
}

void TstLayout::masterStandsInTheMiddle()
{
    const Layout layout = arrange({-1, 0, 0, 0}, kMetrics);
    QCOMPARE(layout.places[0].y(), layout.places[2].y());
    QVERIFY(layout.places[1].y() < layout.places[2].y());
    QVERIFY(layout.places[2].y() < layout.places[3].y());
}

void TstLayout::coMastersAreNeighbours()
{
    const Layout layout = arrange({3, 0, 3, 0}, kMetrics); // 0 and 3 replicate from each other
    QCOMPARE(layout.ringPlaces, (QList<int>{1, 0, 0, 2}));
    const EdgeLists edges = drawEdges({3, 0, 3, 0}, QList<ui::EdgeStyle::Value>(4, ui::EdgeStyle::Solid),
                                      QList<bool>(4, false), layout, layout.places, kMetrics);
    const QList<QPolygonF> &lines = edges[ui::EdgeStyle::Solid];
    QCOMPARE(lines.size(), 4);
    QCOMPARE(lines[0].first(), lines[3].first()); // two halves of one line
}

static qsizetype columnsOf(const Layout &layout)
{
    QSet<int> lefts;
    for (const QPointF &place : layout.places)
        lefts << qRound(place.x());
    return lefts.size();
}

void TstLayout::leavesStandInABlock()
{
    QList<int> parents(66, 0);
    parents[0] = -1;
    const Layout layout = arrange(parents, kMetrics);
    QVERIFY(layout.size.height() < 66 * kMetrics.nodeHeight / 2);
    QVERIFY(columnsOf(layout) > 3);
    // Up to a dozen stand one below the other.
    const Layout few = arrange({-1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0}, kMetrics);
    QCOMPARE(columnsOf(few), 2);
}

/// Whatever the tree, the drawing of many nodes has about the shape of a screen.
void TstLayout::manyHaveTheShapeOfAScreen()
{
    const LayoutMetrics dots{14, 14, 16, 6};
    for (const LayoutMetrics &metrics : {kMetrics, dots}) {
        for (const QList<int> &parents : {mastersWithLeaves(40, 49), mastersWithLeaves(40, 1), mastersWithLeaves(49, 0),
                                          mastersWithLeaves(8, 11)}) {
            for (const int bands : {0, 2}) {
                const QSizeF size = arrange(parents, metrics, randomBands(parents.size(), bands)).size;
                const double shape = size.width() / size.height();
                QVERIFY2(
                    shape > 0.8 && shape < 3.5,
                    qPrintable(QStringLiteral("%1 servers, %2 bands: %3").arg(parents.size()).arg(bands).arg(shape)));
            }
        }
    }
}

/// A new node is placed below its siblings, which keep their order and distance.
void TstLayout::strangersJoiningMoveNobodyAside()
{
    for (unsigned seed = 1; seed <= 50; ++seed) {
        QList<int> parents = randomParents(30, seed);
        const Layout before = arrange(parents, kMetrics);
        parents << 0;
        const Layout after = arrange(parents, kMetrics);
        for (int a = 0; a < 30; ++a) {
            for (int b = 0; b < 30; ++b) {
                const bool siblings = parents[a] == parents[b] && before.ringPlaces[a] == 0 && before.ringPlaces[b] == 0
                    && before.places[a].x() == before.places[b].x() && after.places[a].x() == after.places[b].x()
                    && parents[a] > 0;
                if (siblings && before.places[a].y() < before.places[b].y())
                    QVERIFY(after.places[a].y() < after.places[b].y());
            }
        }
    }
}

/// By the replica; nodes without a master have none.
static QMap<int, QPolygonF> linesOf(const QList<int> &parents, const Layout &layout)
{
    QList<QPolygonF> lines =
        drawEdges(parents, QList<ui::EdgeStyle::Value>(parents.size(), ui::EdgeStyle::Solid),
                  QList<bool>(parents.size(), false), layout, layout.places, kMetrics)[ui::EdgeStyle::Solid];
    QMap<int, QPolygonF> byReplica;
    for (int node = 0; node < parents.size(); ++node) {
        if (parents[node] >= 0 && parents[node] != node)
            byReplica.insert(node, lines.takeFirst());
    }
    return byReplica;
}

static QRectF segmentOf(const QPolygonF &line, qsizetype end)
{
    return QRectF(line[end - 1], line[end]).normalized().adjusted(-0.01, -0.01, 0.01, 0.01);
}

void TstLayout::edgesAvoidServers()
{
    QFETCH(QList<int>, parents);
    QFETCH(QList<int>, bands);
    const Layout layout = arrange(parents, kMetrics, bands);
    const QMap<int, QPolygonF> lines = linesOf(parents, layout);
    const QPointF half(0, kMetrics.nodeHeight / 2);
    for (const auto &[replica, line] : lines.asKeyValueRange()) {
        QCOMPARE(line.last(), layout.places[replica] + half);
        if (layout.ringPlaces[replica] == 0)
            QCOMPARE(line.first(), rectOf(layout, parents[replica]).topRight() + half);
        for (qsizetype i = 1; i < line.size(); ++i) {
            QVERIFY(line[i].x() == line[i - 1].x() || line[i].y() == line[i - 1].y());
            const QRectF segment = segmentOf(line, i);
            for (int node = 0; node < parents.size(); ++node) {
                if (segment.intersects(rectOf(layout, node).adjusted(0.5, 0.5, -0.5, -0.5)))
                    QFAIL(qPrintable(QStringLiteral("the line to %1 crosses %2").arg(replica).arg(node)));
            }
        }
    }
}

/// They may cross. If they ran on top of each other, nobody could tell which replica has which master.
void TstLayout::linesOfTwoMastersNeverCoincide()
{
    QFETCH(QList<int>, parents);
    QFETCH(QList<int>, bands);
    const QMap<int, QPolygonF> lines = linesOf(parents, arrange(parents, kMetrics, bands));
    QList<std::pair<int, QRectF>> segments;
    for (const auto &[replica, line] : lines.asKeyValueRange()) {
        for (qsizetype i = 1; i < line.size(); ++i)
            segments.append({parents[replica], segmentOf(line, i)});
    }
    for (const auto &[master, segment] : std::as_const(segments)) {
        for (const auto &[otherMaster, other] : std::as_const(segments)) {
            const QRectF common = master < otherMaster ? segment & other : QRectF();
            if (common.width() + common.height() > 0.1)
                QFAIL(qPrintable(QStringLiteral("the lines from %1 and %2 coincide").arg(master).arg(otherMaster)));
        }
    }
}

BATON_TEST(TstLayout)
#include "tst_layout.moc"

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/layout/treelayout.h"

#include <algorithm>
#include <cmath>
#include <map>

namespace baton {

namespace {

/// In a ring of three or more, a line leaves a node at this part of its height, below the line that enters it.
constexpr double kRingExit = 0.8;

/// A vertical line in the gap between two columns, which the lines to several replicas of a master may share.
struct VerticalLine {
    double top = 0, bottom = 0;
    double across = 0; ///< its place in the gap, between 0 and 1
};

/// Lines that are beside each other get different places.
void spreadAcrossGap(QList<VerticalLine *> lines, double clearance)
{
    std::ranges::stable_sort(lines, {}, &VerticalLine::top);
    QList<double> ends; // of the last line in each place
    for (VerticalLine *line : std::as_const(lines)) {
        const auto place =
            std::ranges::find_if(ends, [&](double end) { return end + clearance < line->top; }) - ends.begin();
        ends.resize(std::max(ends.size(), place + 1));
        ends[place] = line->bottom;
        line->across = double(place + 1);
    }
    for (VerticalLine *line : std::as_const(lines))
        line->across /= double(ends.size() + 1);
}

/// Without points that lie on the line between their neighbours.
QPolygonF straightened(std::initializer_list<QPointF> line)
{
    QPolygonF points;
    points.reserve(qsizetype(line.size()));
    for (const QPointF &point : line) {
        const auto n = points.size();
        if (n > 0 && points[n - 1] == point)
            continue;
        const bool level = n > 1 && points[n - 1].y() == point.y() && points[n - 2].y() == point.y();
        const bool upright = n > 1 && points[n - 1].x() == point.x() && points[n - 2].x() == point.x();
        if (level || upright)
            points.removeLast();
        points << point;
    }
    return points;
}

/// `master` and `replica` are top left corners, here and below.
QPolygonF lineToReplica(const QPointF &master, const QPointF &replica, const Route &route, const LayoutMetrics &metrics)
{
    const QPointF from = master + QPointF(metrics.nodeWidth, metrics.nodeHeight / 2);
    const QPointF to = replica + QPointF(0, metrics.nodeHeight / 2);
    const double trunk = from.x() + route.trunk;
    if (route.lift == 0)
        return straightened({from, {trunk, from.y()}, {trunk, to.y()}, to});
    const double above = replica.y() - route.lift, turn = to.x() - route.turn;
    return straightened({from, {trunk, from.y()}, {trunk, above}, {turn, above}, {turn, to.y()}, to});
}

/// Around the left. Two co-masters have one line between them, and each has the half that enters it.
QPolygonF lineInRing(const QPointF &master, const QPointF &replica, bool isPair, const Route &route,
                     const LayoutMetrics &metrics)
{
    const QPointF to = replica + QPointF(0, metrics.nodeHeight / 2);
    const double left = std::min(master.x(), replica.x()) - route.trunk;
    if (isPair)
        return straightened({{left, (master.y() + replica.y() + metrics.nodeHeight) / 2}, {left, to.y()}, to});
    const QPointF from = master + QPointF(0, metrics.nodeHeight * kRingExit);
    return straightened({from, {left, from.y()}, {left, to.y()}, to});
}

} // namespace

void separateLines(const QList<int> &parents, const LayoutMetrics &metrics, Layout &layout)
{
    // By the column to its right and by its master; in a block or grid, also by the height at which it begins.
    std::map<std::tuple<long, int, long>, VerticalLine> lines;
    const auto cover = [&](double columnX, int master, long begin, double from, double to) {
        const auto [top, bottom] = std::minmax(from, to);
        VerticalLine &line = lines.try_emplace({std::lround(columnX), master, begin}, top, bottom).first->second;
        line = {std::min(line.top, top), std::max(line.bottom, bottom)};
        return &line;
    };
    QList<std::array<const VerticalLine *, 2>> used(parents.size());
    for (int node = 0; node < parents.size(); ++node) {
        const int master = parents[node];
        if (master < 0)
            continue;
        const QPointF from = layout.places[master], to = layout.places[node];
        const double half = metrics.nodeHeight / 2, lift = layout.routes[node].lift;
        if (layout.ringPlaces[node] > 0) {
            const int owner = parents[master] == node ? std::min(master, node) : master;
            used[node][0] = cover(0, owner, -1, std::min(from.y(), to.y()), std::max(from.y(), to.y()) + 2 * half);
            continue;
        }
        used[node][0] = cover(from.x() + metrics.nodeWidth + metrics.columnGap, master, -1, from.y() + half,
                              lift > 0 ? to.y() - lift : to.y() + half);
        if (lift > 0)
            used[node][1] = cover(to.x(), master, std::lround(to.y() - lift), to.y() - lift, to.y() + half);
    }
    std::map<long, QList<VerticalLine *>> gaps;
    for (auto &[key, line] : lines)
        gaps[std::get<0>(key)] << &line;
    for (const auto &[x, inGap] : gaps)
        spreadAcrossGap(inGap, metrics.rowGap / 2);
    for (int node = 0; node < parents.size(); ++node) {
        const auto [trunk, turn] = used[node];
        const double gap = layout.ringPlaces[node] > 0 ? metrics.columnGap / 2 : metrics.columnGap;
        layout.routes[node].trunk = trunk ? trunk->across * gap : 0;
        layout.routes[node].turn = turn ? (1 - turn->across) * gap : 0;
    }
}

EdgeLists drawEdges(const QList<int> &parents, const QList<ui::EdgeStyle::Value> &styles, const QList<bool> &orphans,
                    const Layout &layout, const QList<QPointF> &places, const LayoutMetrics &metrics)
{
    EdgeLists lists;
    for (int node = 0; node < parents.size(); ++node) {
        const int master = parents[node];
        QList<QPolygonF> &list = lists[size_t(styles[node])];
        const QPointF entry = places[node] + QPointF(0, metrics.nodeHeight / 2);
        if (orphans[node])
            list << straightened({entry - QPointF(metrics.columnGap / 3, 0), entry});
        else if (master >= 0 && layout.ringPlaces[node] > 0 && master != node)
            list << lineInRing(places[master], places[node], parents[master] == node, layout.routes[node], metrics);
        else if (master >= 0 && master != node)
            list << lineToReplica(places[master], places[node], layout.routes[node], metrics);
    }
    return lists;
}

} // namespace baton

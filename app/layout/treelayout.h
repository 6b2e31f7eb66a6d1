// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/state/words.h"

#include <QList>
#include <QPointF>
#include <QPolygonF>
#include <QRectF>
#include <QSizeF>
#include <array>

namespace baton {

/// The size of a server in the drawing and the space between, in the drawing's own units.
struct LayoutMetrics {
    double nodeWidth = 176;
    double nodeHeight = 40;
    double columnGap = 56;
    double rowGap = 12;

    friend bool operator==(const LayoutMetrics &, const LayoutMetrics &) = default;
};

/// Above this many replicas without replicas of their own, a master's leaves stand in a block of several columns.
constexpr int kLeavesInAColumn = 12;

/// Where the line from a node's master runs. All three are distances from the two nodes, so the line moves with them.
struct Route {
    double trunk = 0; ///< from the master to its vertical line: to the right, and in a ring to the left
    /// These two are 0 but in the second and further columns of a block of leaves or a grid of subtrees.
    double turn = 0; ///< from the node to the vertical line of its column
    double lift = 0; ///< from the node up to the horizontal line that leads there
};

struct Layout {
    QList<QPointF> places; ///< top left corners, in the order of the input
    QList<int> depths;     ///< 0 for roots
    /// The ring a node is a member of, as its place in ring order from 1; 0 for none. Members stand one below the other.
    QList<int> ringPlaces;
    QList<Route> routes;
    QList<QRectF> bands; ///< by number, from top to bottom
    QSizeF size;
};

/// A tidy tree from left to right: roots in the first column, each master in the middle of its replicas, no overlaps,
/// whatever the graph is. Rings (co-masters) become neighbouring roots. `parents[i]` is the index of i's master, -1 for
/// none. Many leaves stand in a block and many subtrees in a grid, so that the whole has a screen's shape. Siblings
/// keep the order of the input, so that only a server with a new master jumps. `bands[i]` is the number, from 0, of
/// the horizontal band in which i stands; without them there are no bands. Pure.
Layout arrange(const QList<int> &parents, const LayoutMetrics &metrics, const QList<int> &bands = {});

/// The last step of arrange(): sets `trunk` and `turn`, so that vertical lines of different masters never coincide.
void separateLines(const QList<int> &parents, const LayoutMetrics &metrics, Layout &layout);

using EdgeLists = std::array<QList<QPolygonF>, 5>; ///< by ui::EdgeStyle
/// The lines to a master's replicas share their beginning. In this order, a stopped replica colours only its own part.
constexpr std::array kPaintOrder{ui::EdgeStyle::Dashed, ui::EdgeStyle::Dotted, ui::EdgeStyle::Solid,
                                 ui::EdgeStyle::Thick, ui::EdgeStyle::Planned};
/// Orthogonal lines from each master to its replicas, which stand at `places` (and may be on their way there). Lines
/// pass between the nodes, never through one. `orphans`: nodes whose master is not in the drawing get a stub.
EdgeLists drawEdges(const QList<int> &parents, const QList<ui::EdgeStyle::Value> &styles, const QList<bool> &orphans,
                    const Layout &layout, const QList<QPointF> &places, const LayoutMetrics &metrics);

} // namespace baton

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/layout/treelayout.h"

#include <QHash>
#include <algorithm>
#include <cmath>
#include <limits>
#include <numeric>

namespace baton {

namespace {

constexpr double kAspect = 1.8; ///< width to height, as the canvas is
/// Subtrees are stacked in one column up to the height of this many nodes.
constexpr int kTallestColumn = 16;
constexpr int kMostColumns = 24;
/// A band is at least this part of the whole height, so that its label fits beside it when the servers are dots.
constexpr qsizetype kThinnestBand = 16;

/// Gives each node a column of one lattice, so that the gaps between the columns are free from top to bottom, and a line
/// can reach any band. Then it stacks each band by itself. Without recursion, because chains may be long.
class Arranger
{
public:
    Arranger(const QList<int> &parents, const LayoutMetrics &metrics, const QList<int> &bands)
        : m_parents(parents)
        , m_metrics(metrics)
        , m_bands(bands)
        , m_count(int(parents.size()))
        , m_children(m_count)
        , m_cells(m_count)
    {
        m_layout.size = {0, 0};
        m_layout.places.resize(m_count);
        m_layout.depths.resize(m_count);
        m_layout.ringPlaces.resize(m_count);
        m_layout.routes.resize(m_count);
    }

    Layout run()
    {
        findRings();
        gatherChildren();
        chooseColumns();
        gatherParts();
        measureParts();
        placeBands();
        placeParts();
        separateLines(m_parents, m_metrics, m_layout);
        return m_layout;
    }

private:
    /// A node's place among its siblings, which is the same in every band.
    struct Cell {
        QSize size{1, 1};     ///< of its subtree, in columns and rows
        bool inBlock = false; ///< in the block of leaves, which is below the grid of subtrees
        int rank = 0;         ///< among the leaves of its block that are in the same band
        int peers = 0;        ///< how many those are
        int offset = 0;       ///< in columns, from the first one of the block or grid
    };
    /// The nodes of a subtree that are in one band. If its root is in another band, the root's place stays empty, and
    /// so no line from there meets the line of another master.
    struct Part {
        int node = 0, band = 0;
        int parent = -1;
        double top = 0;               ///< from the top of its block or grid, and after placeParts() of the drawing
        double height = 0;            ///< with the gap below
        double gridHeight = 0;        ///< of its children's grid
        std::array<bool, 2> isWide{}; ///< the grid and the block: it has several columns, and a line above them
        QList<int> children{};
    };

    double step() const { return m_metrics.nodeHeight + m_metrics.rowGap; }
    double pitch() const { return m_metrics.nodeWidth + m_metrics.columnGap; }
    int bandOf(int node) const { return m_bands.value(node); }
    bool isLeaf(int node) const { return m_children[node].isEmpty(); }
    bool hasMaster(int node) const { return m_parents[node] >= 0 && m_layout.ringPlaces[node] == 0; }

    void findRings();
    void gatherChildren();
    void chooseColumns();
    void rank(const QList<int> &siblings);
    QSize spread(const QList<int> &siblings, int columns);
    int bestColumns(const QList<int> &subtrees);
    void gatherParts();
    void measureParts();
    double stack(Part &part, bool inBlock);
    void placeBands();
    void placeParts();

    const QList<int> &m_parents;
    const LayoutMetrics m_metrics;
    const QList<int> &m_bands;
    const int m_count;
    QList<QList<int>> m_children;
    QList<Cell> m_cells;
    QList<int> m_order;  ///< masters before their replicas
    QList<Part> m_parts; ///< in the same order
    QList<int> m_roots;
    Layout m_layout;
};

void Arranger::findRings()
{
    QList<int> walk(m_count, 0); // 0: not visited; else the number of the walk that visited it
    int number = 0;
    for (int start = 0; start < m_count; ++start) {
        ++number;
        int node = start;
        while (node >= 0 && walk[node] == 0) {
            walk[node] = number;
            node = m_parents[node];
        }
        if (node < 0 || walk[node] != number)
            continue;
        // `node` is on a ring: number its members from the one that comes first in the input.
        int first = node;
        for (int member = m_parents[node]; member != node; member = m_parents[member])
            first = std::min(first, member);
        int member = first, place = 1;
        do {
            m_layout.ringPlaces[member] = place++;
            member = m_parents[member];
        } while (member != first);
    }
}

void Arranger::gatherChildren()
{
    QList<bool> listed(m_count, false);
    for (int node = 0; node < m_count; ++node) {
        if (hasMaster(node)) {
            m_children[m_parents[node]] << node;
            continue;
        }
        for (int member = node; !listed[member];) {
            listed[member] = true;
            m_roots << member;
            if (m_layout.ringPlaces[member] > 0)
                member = m_parents[member];
        }
    }
    // Trees first, below them the single servers (lost ones, orphans).
    std::stable_partition(m_roots.begin(), m_roots.end(),
                          [&](int root) { return !isLeaf(root) || m_layout.ringPlaces[root] > 0; });
    m_order = m_roots;
    for (int i = 0; i < m_order.size(); ++i)
        m_order += m_children[m_order[i]];
}

void Arranger::rank(const QList<int> &siblings)
{
    QHash<int, int> counts;
    for (const int node : siblings)
        m_cells[node].rank = counts[bandOf(node)]++;
    for (const int node : siblings)
        m_cells[node].peers = counts[bandOf(node)];
}

/// Spreads the siblings over that many columns, so that each band has its share of each. Returns their size, as if there
/// were no bands. A block is filled column by column, and a grid row by row.
QSize Arranger::spread(const QList<int> &siblings, int columns)
{
    QList<int> widths(columns), heights(columns), offsets(columns), chosen;
    for (const int node : siblings) {
        const Cell &cell = m_cells[node];
        const int column =
            cell.inBlock ? cell.rank / ((cell.peers + columns - 1) / columns) : int(chosen.size()) % columns;
        chosen << column;
        widths[column] = std::max(widths[column], cell.size.width());
        heights[column] += cell.size.height();
    }
    std::exclusive_scan(widths.cbegin(), widths.cend(), offsets.begin(), 0);
    for (qsizetype i = 0; i < siblings.size(); ++i)
        m_cells[siblings[i]].offset = offsets[chosen[i]];
    return {offsets.last() + widths.last(), std::ranges::max(heights)};
}

/// The number of columns that brings the drawing of the subtrees closest to the shape of a screen.
int Arranger::bestColumns(const QList<int> &subtrees)
{
    const int count = int(subtrees.size());
    if (count < 3 || spread(subtrees, 1).height() <= kTallestColumn)
        return 1;
    int best = 1;
    double least = std::numeric_limits<double>::max();
    for (int columns = 1; columns <= std::min(count, kMostColumns); ++columns) {
        const QSize size = spread(subtrees, columns);
        const double miss = std::abs(std::log(size.width() * pitch() / (size.height() * step()) / kAspect));
        if (miss < least) {
            least = miss;
            best = columns;
        }
    }
    return best;
}

void Arranger::chooseColumns()
{
    for (auto node = m_order.crbegin(); node != m_order.crend(); ++node) {
        const QList<int> &children = m_children[*node];
        if (children.isEmpty())
            continue;
        const auto leaves = std::ranges::count_if(children, [this](int child) { return isLeaf(child); });
        QList<int> grid, block;
        for (const int child : children) {
            m_cells[child].inBlock = leaves > kLeavesInAColumn && isLeaf(child);
            (m_cells[child].inBlock ? block : grid) << child;
        }
        rank(block);
        const int blockColumns = int(std::lround(std::sqrt(double(block.size()) * step() * kAspect / pitch())));
        const QSize above = spread(grid, bestColumns(grid)), below = spread(block, std::max(1, blockColumns));
        m_cells[*node].size = {1 + std::max(above.width(), below.width()), above.height() + below.height()};
    }
    QList<int> columns(m_count);
    for (const int node : std::as_const(m_order)) {
        if (hasMaster(node)) {
            columns[node] = columns[m_parents[node]] + 1 + m_cells[node].offset;
            m_layout.depths[node] = m_layout.depths[m_parents[node]] + 1;
        }
        m_layout.places[node].setX(columns[node] * pitch());
        m_layout.size.setWidth(std::max(m_layout.size.width(), m_layout.places[node].x() + m_metrics.nodeWidth));
    }
}

void Arranger::gatherParts()
{
    QList<QList<int>> bandsBelow(m_count); // of each subtree, sorted
    for (auto node = m_order.crbegin(); node != m_order.crend(); ++node) {
        QList<int> &bands = bandsBelow[*node] << bandOf(*node);
        std::ranges::sort(bands);
        bands.erase(std::unique(bands.begin(), bands.end()), bands.end());
        if (hasMaster(*node))
            bandsBelow[m_parents[*node]] += bands;
    }
    QList<int> firstParts(m_count);
    for (const int node : std::as_const(m_order)) {
        firstParts[node] = int(m_parts.size());
        for (const int band : std::as_const(bandsBelow[node])) {
            Part part{node, band};
            if (hasMaster(node)) {
                const QList<int> &bands = bandsBelow[m_parents[node]];
                part.parent = firstParts[m_parents[node]] + int(std::ranges::lower_bound(bands, band) - bands.begin());
                m_parts[part.parent].children << int(m_parts.size());
            }
            m_parts << part;
        }
    }
}

/// Stacks the children of a part's block or grid in their columns, and returns the height of that.
double Arranger::stack(Part &part, bool inBlock)
{
    QHash<int, double> heights;
    double tallest = 0;
    for (const int index : std::as_const(part.children)) {
        Part &child = m_parts[index];
        const Cell &cell = m_cells[child.node];
        if (cell.inBlock != inBlock)
            continue;
        double &height = heights[cell.offset];
        child.top = std::exchange(height, height + child.height);
        tallest = std::max(tallest, height);
        part.isWide.at(inBlock) |= cell.offset > 0;
    }
    return tallest + (part.isWide.at(inBlock) ? m_metrics.rowGap : 0);
}

void Arranger::measureParts()
{
    for (auto part = m_parts.rbegin(); part != m_parts.rend(); ++part) {
        part->gridHeight = stack(*part, false);
        part->height = std::max(step(), part->gridHeight + stack(*part, true));
    }
}

/// Places the bands, and the parts of the roots in them.
void Arranger::placeBands()
{
    QList<double> heights(m_bands.isEmpty() ? 1 : std::ranges::max(m_bands) + 1);
    for (Part &part : m_parts) {
        if (part.parent < 0)
            part.top = std::exchange(heights[part.band], heights[part.band] + part.height);
    }
    const double padding = m_bands.isEmpty() ? 0 : m_metrics.rowGap;
    const double least =
        std::reduce(heights.cbegin(), heights.cend()) / double(std::max(kThinnestBand, heights.size()));
    QList<double> tops;
    double top = 0;
    for (const double filled : std::as_const(heights)) {
        const double height = std::max(0.0, std::max(filled, least) - m_metrics.rowGap) + 2 * padding;
        tops << top + padding + std::max(0.0, least - filled) / 2;
        if (!m_bands.isEmpty())
            m_layout.bands << QRectF(0, top, m_layout.size.width(), height);
        m_layout.size.setHeight(top + height);
        top += height + padding / 2;
    }
    for (Part &part : m_parts) {
        if (part.parent < 0)
            part.top += tops[part.band];
    }
}

void Arranger::placeParts()
{
    for (Part &part : m_parts) {
        const Cell &cell = m_cells[part.node];
        double line = 0; // above its block or grid
        if (part.parent >= 0) {
            const Part &parent = m_parts[part.parent];
            line = parent.top + (cell.inBlock ? parent.gridHeight : 0);
            part.top += line + (parent.isWide.at(cell.inBlock) ? m_metrics.rowGap : 0);
        }
        if (part.band != bandOf(part.node))
            continue;
        const double y = part.top + (part.height - step()) / 2;
        m_layout.places[part.node].setY(y);
        m_layout.routes[part.node].lift = cell.offset > 0 ? y - line : 0;
    }
}

} // namespace

Layout arrange(const QList<int> &parents, const LayoutMetrics &metrics, const QList<int> &bands)
{
    return Arranger(parents, metrics, bands).run();
}

} // namespace baton

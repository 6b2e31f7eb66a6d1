// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/models/topologymodel.h"

#include "app/models/factroles.h"

#include <QCollator>
#include <cmath>

namespace baton {

using namespace ui;

namespace {

constexpr int kDefaultMoveMs = 250;
constexpr const char *kPlaceRoles[] = {"x", "y", "w", "h", "depth", "move"};
constexpr int kFirstFact = int(std::size(kPlaceRoles));

QByteArrayList roleList()
{
    QByteArrayList names;
    for (const char *name : kPlaceRoles)
        names << name;
    return names + factNames();
}

/// What is said once for the cluster; empty for a server of which it is not known.
QVariantMap setupOf(const ServerFacts &facts)
{
    if (facts.version.isEmpty())
        return {};
    return {{QStringLiteral("version"), facts.version.section(u'-', 0, 0)},
            {QStringLiteral("binlogFormat"), facts.binlogFormat},
            {QStringLiteral("gtid"), facts.gtid}};
}

} // namespace

TopologyModel::TopologyModel() : StoreModel(roleList(), 0)
{
    m_glide.setStartValue(0.0);
    m_glide.setEndValue(1.0);
    m_glide.setDuration(kDefaultMoveMs);
    m_glide.setEasingCurve(QEasingCurve::InOutCubic);
    connect(&m_glide, &QVariantAnimation::valueChanged, this,
            [this](const QVariant &progress) { glide(progress.toDouble()); });
}

QVariant TopologyModel::data(const QModelIndex &index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid))
        return {};
    const int row = index.row();
    switch (role - Qt::UserRole) {
    case 0: return m_at.value(row).x();
    case 1: return m_at.value(row).y();
    case 2: return m_metrics.nodeWidth;
    case 3: return m_metrics.nodeHeight;
    case 4: return m_layout.depths.value(row);
    case 5: return m_rows[row].move;
    default: return fact(m_rows[row].facts, role - Qt::UserRole - kFirstFact);
    }
}

void TopologyModel::setCluster(const QString &cluster)
{
    if (m_cluster == cluster)
        return;
    m_cluster = cluster;
    Q_EMIT clusterChanged();
    rebuild();
}

/// A recovery renames the cluster after its new master: the drawing follows the cluster to which most of its servers went.
void TopologyModel::follow()
{
    QHash<QString, int> homes;
    for (const Row &row : m_rows) {
        if (const KnownServerPtr known = fleet().find(row.facts.key))
            ++homes[fleet().clusterOf(*known)];
    }
    for (auto it = homes.cbegin(); it != homes.cend(); ++it) {
        if (it.key() != m_cluster && it.value() > homes.value(m_cluster)) {
            m_cluster = it.key();
            m_following = true;
            Q_EMIT clusterChanged();
            m_following = false;
            return;
        }
    }
}

void TopologyModel::refresh(const Changes &changes)
{
    if (m_cluster.isEmpty())
        return;
    if (!changes.everything && !changes.clusters.contains(m_cluster)
        && !std::any_of(changes.servers.begin(), changes.servers.end(),
                        [&](const InstanceKey &key) { return m_index.contains(key); }))
        return;
    const QString before = m_cluster;
    follow();
    const bool sameMembers = !changes.everything && before == m_cluster
        && std::all_of(changes.servers.begin(), changes.servers.end(), [&](const InstanceKey &key) {
               const KnownServerPtr known = fleet().find(key);
               const bool here = known && fleet().clusterOf(*known) == m_cluster;
               return here == m_index.contains(key);
           });
    if (sameMembers)
        update(changes.servers);
    else
        rebuild();
}

TopologyModel::Row TopologyModel::rowOf(const KnownServer &known, int replicas) const
{
    Row row;
    row.facts = factsOf(fleet(), known, replicas);
    const ServerFacts &facts = row.facts;
    row.presentSource = presentSourceOf(known);
    row.plannedSource = m_plan.sourceOf(known);
    row.move = m_plan.moveOf(known.key());
    const KnownServerPtr master = fleet().find(row.presentSource);
    const bool masterGone = master && (master->contact == Contact::Unreachable || master->contact == Contact::Hanging);
    if (showsPlan() && !row.move.isEmpty())
        row.edge = EdgeStyle::Planned;
    else if (facts.state == ServerState::NotReplicating)
        row.edge = EdgeStyle::Dashed;
    else if (facts.state >= ServerState::Connecting || masterGone || facts.state == ServerState::Unknown)
        row.edge = EdgeStyle::Dotted;
    else if (facts.semiSyncReplica == ui::SemiSync::Active)
        row.edge = EdgeStyle::Thick;
    if (m_planView == Afterwards)
        row.facts = m_plan.foreseen(row.facts);
    return row;
}

/// The rows that the members need: servers that are listed keep their rows, new ones are appended, by key.
QList<TopologyModel::Row> TopologyModel::wanted() const
{
    QSet<InstanceKey> members = fleet().members.value(m_cluster);
    for (const InstanceKey &key : m_plan.keys()) // while a plan runs, a server may be in another cluster for a moment
        members << key;
    const QHash<InstanceKey, int> counts = replicaCounts(fleet(), m_cluster);
    QList<InstanceKey> keys;
    for (const Row &row : m_rows) {
        if (members.remove(row.facts.key))
            keys << row.facts.key;
    }
    QList<InstanceKey> fresh(members.begin(), members.end());
    std::sort(fresh.begin(), fresh.end());
    QList<Row> rows;
    for (const InstanceKey &key : keys + fresh)
        rows << rowOf(*fleet().find(key), counts.value(key));
    return rows;
}

void TopologyModel::rebuild()
{
    const bool awaited = awaitsMoves();
    m_plan = PlannedTree(m_planned, fleet(), m_cluster);
    sync(m_rows, wanted(), [](const Row &row) { return row.facts.key; });
    m_index.clear();
    for (int i = 0; i < m_rows.size(); ++i)
        m_index.insert(m_rows[i].facts.key, i);
    findParents();
    findBands();
    m_order = byName();
    m_sizes.clear();
    arrangeRows();
    findShared();
    findWorst();
    if (awaited != awaitsMoves())
        Q_EMIT awaitsMovesChanged();
}

void TopologyModel::findParents()
{
    m_parents.clear();
    m_groups.clear();
    for (const Row &row : std::as_const(m_rows)) {
        m_parents << m_index.value(sourceOf(row), -1);
        if (m_parents.last() < 0 && !row.facts.group.isEmpty())
            m_groups[row.facts.group] << int(m_parents.size()) - 1;
    }
}

/// By name, so that a new master moves no band. The servers without a data centre come last.
void TopologyModel::findBands()
{
    QSet<QString> names;
    for (const Row &row : std::as_const(m_rows))
        names << row.facts.dataCenter;
    const bool hasRest = names.remove({});
    m_centers = m_isBanded ? names.values() : QStringList();
    m_centers.sort();
    if (hasRest && !m_centers.isEmpty())
        m_centers << QString();
}

void TopologyModel::findShared()
{
    QMap<QString, QHash<QString, int>> counts;
    QVariantMap shared;
    const auto known = std::ranges::count_if(m_rows, [](const Row &row) { return !row.facts.version.isEmpty(); });
    for (const Row &row : std::as_const(m_rows)) {
        const QVariantMap setup = setupOf(row.facts);
        for (const auto &[name, value] : setup.asKeyValueRange()) {
            if (++counts[name][value.toString()] == known / 2 + 1)
                shared.insert(name, value);
        }
    }
    const auto isUniform = [&counts](const QString &name) { return counts[name].size() == 1; };
    shared.insert(QStringLiteral("isUniform"), std::ranges::all_of(shared.keys(), isUniform));
    if (std::exchange(m_shared, shared) != shared)
        Q_EMIT sharedChanged();
}

void TopologyModel::setBanded(bool banded)
{
    if (std::exchange(m_isBanded, banded) == banded)
        return;
    Q_EMIT bandedChanged();
    rebuild();
}

void TopologyModel::setPlanned(const QVariantList &servers)
{
    if (std::exchange(m_planned, servers) == servers)
        return;
    Q_EMIT plannedChanged();
    rebuild();
}

void TopologyModel::setPlanView(PlanView view)
{
    if (std::exchange(m_planView, view) == view)
        return;
    Q_EMIT planViewChanged();
    if (!m_plan.isEmpty())
        rebuild();
}

void TopologyModel::update(const QSet<InstanceKey> &servers)
{
    bool edges = false, isOutdated = false;
    const auto reread = [&](int at) {
        const Row &old = m_rows[at];
        Row fresh = rowOf(*fleet().find(old.facts.key), old.facts.replicaCount);
        edges |= fresh.edge != old.edge;
        isOutdated |= fresh.presentSource != old.presentSource || fresh.facts.group != old.facts.group
            || fresh.facts.dataCenter != old.facts.dataCenter || setupOf(fresh.facts) != setupOf(old.facts);
        if (std::exchange(m_rows[at], fresh) != m_rows[at])
            Q_EMIT dataChanged(index(at), index(at));
    };
    for (const InstanceKey &key : servers) {
        const int at = m_index.value(key, -1);
        if (at < 0)
            continue;
        const ServerState::Value before = m_rows[at].facts.state;
        reread(at);
        if (m_rows[at].facts.state == before || m_rows[at].facts.replicaCount == 0)
            continue;
        for (int child = 0; child < m_rows.size(); ++child) { // their lines show whether this master answers
            if (m_parents[child] == at)
                reread(child);
        }
    }
    if (isOutdated) { // the places, roles and replica counts of other servers may have changed, too
        rebuild();
        return;
    }
    if (edges)
        redrawEdges();
    findWorst();
}

/// The rows in the order of siblings: by data centre and server name, whatever the order of the rows.
QList<int> TopologyModel::byName() const
{
    const int count = int(m_rows.size());
    QCollator collator{QLocale(QLocale::English)}; // the C locale has no numeric collation
    collator.setNumericMode(true);
    QList<int> order(count);
    std::iota(order.begin(), order.end(), 0);
    std::vector<QCollatorSortKey> names;
    names.reserve(size_t(count));
    for (const Row &row : m_rows)
        names.push_back(collator.sortKey(row.facts.key.host));
    std::sort(order.begin(), order.end(), [&](int a, int b) {
        if (m_rows[a].facts.dataCenter != m_rows[b].facts.dataCenter)
            return m_rows[a].facts.dataCenter < m_rows[b].facts.dataCenter;
        const int byHost = names[size_t(a)].compare(names[size_t(b)]);
        return byHost != 0 ? byHost < 0 : m_rows[a].facts.key < m_rows[b].facts.key;
    });
    return order;
}

/// By row.
Layout TopologyModel::layoutOf(bool isPlanned, const LayoutMetrics &metrics) const
{
    QList<int> rank(m_order.size()), parents, bands;
    for (int place = 0; place < m_order.size(); ++place)
        rank[m_order[place]] = place;
    for (const int row : m_order) {
        const int parent = m_index.value(isPlanned ? m_rows[row].plannedSource : m_rows[row].presentSource, -1);
        parents << rank.value(parent, -1);
        if (!m_centers.isEmpty())
            bands << int(m_centers.indexOf(m_rows[row].facts.dataCenter));
    }
    // The layout keeps the members of a loop together, so a group is placed as one.
    for (const QList<int> &members : m_groups) {
        for (qsizetype i = 0; i < members.size(); ++i)
            parents[rank[members[i]]] = rank[members[(i + 1) % members.size()]];
    }
    const Layout sorted = arrange(parents, metrics, bands);
    Layout layout = sorted;
    for (int place = 0; place < m_order.size(); ++place) {
        const int row = m_order[place];
        layout.places[row] = sorted.places[place];
        layout.depths[row] = sorted.depths[place];
        layout.ringPlaces[row] = sorted.ringPlaces[place];
        layout.routes[row] = sorted.routes[place];
    }
    return layout;
}

void TopologyModel::arrangeRows()
{
    const Layout layout = layoutOf(showsPlan(), m_metrics);
    const QSizeF before = std::exchange(m_layout, layout).size;
    startGlide();
    if (before != m_layout.size)
        Q_EMIT contentSizeChanged();
}

QVector4D TopologyModel::metrics() const
{
    return {float(m_metrics.nodeWidth), float(m_metrics.nodeHeight), float(m_metrics.columnGap),
            float(m_metrics.rowGap)};
}

void TopologyModel::setMetrics(const QVector4D &fresh)
{
    if (fresh == metrics() || !(fresh.x() > 0 && fresh.y() > 0 && fresh.z() > 0 && fresh.w() > 0))
        return;
    m_metrics = {fresh.x(), fresh.y(), fresh.z(), fresh.w()};
    Q_EMIT metricsChanged();
    arrangeRows();
}

void TopologyModel::setMetric(double LayoutMetrics::*metric, double value)
{
    if (m_metrics.*metric == value || !(value > 0))
        return;
    m_metrics.*metric = value;
    Q_EMIT metricsChanged();
    arrangeRows();
}

void TopologyModel::setMoveMs(int duration)
{
    if (duration < 0 || duration == m_glide.duration())
        return;
    m_glide.setDuration(duration);
    Q_EMIT moveMsChanged();
}

/// Servers that were drawn before start at their present position, new ones at their final one.
void TopologyModel::startGlide()
{
    QHash<InstanceKey, QPointF> stood;
    for (int i = 0; i < m_placed.size(); ++i)
        stood.insert(m_placed[i], m_at[i]);
    bool moves = false;
    m_from.clear();
    m_placed.clear();
    for (int i = 0; i < m_rows.size(); ++i) {
        const InstanceKey &key = m_rows[i].facts.key;
        m_placed << key;
        m_from << stood.value(key, m_layout.places[i]);
        moves |= m_from[i] != m_layout.places[i];
    }
    m_at = m_from;
    m_bandFrom = m_bandAt;
    m_glide.stop();
    const bool glides = moves && m_glide.duration() > 0;
    glide(glides ? 0 : 1);
    if (glides)
        m_glide.start();
}

void TopologyModel::glide(double progress)
{
    if (m_from.size() != m_rows.size())
        return;
    for (int i = 0; i < m_rows.size(); ++i)
        m_at[i] = m_from[i] + (m_layout.places[i] - m_from[i]) * progress;
    m_bandAt.clear();
    for (qsizetype i = 0; i < m_layout.bands.size(); ++i) {
        const QRectF to = m_layout.bands[i], from = m_bandFrom.value(m_centers[i], to);
        m_bandAt.insert(
            m_centers[i],
            {0, std::lerp(from.y(), to.y(), progress), to.width(), std::lerp(from.height(), to.height(), progress)});
    }
    if (!m_rows.isEmpty()) {
        constexpr int kX = Qt::UserRole, kDepth = Qt::UserRole + 4;
        Q_EMIT dataChanged(index(0), index(int(m_rows.size()) - 1), {kX, kX + 1, kX + 2, kX + 3, kDepth});
    }
    redrawEdges();
    ++m_moves;
    Q_EMIT moved();
}

void TopologyModel::redrawEdges()
{
    QList<EdgeStyle::Value> styles;
    QList<bool> orphans;
    for (int row = 0; row < m_rows.size(); ++row) {
        styles << m_rows[row].edge;
        orphans << (m_parents[row] < 0 && sourceOf(m_rows[row]).isValid());
    }
    m_edges.setEdges(drawEdges(m_parents, styles, orphans, m_layout, m_at, m_metrics));
}

void TopologyModel::findWorst()
{
    const Row *worst = nullptr;
    for (const Row &row : std::as_const(m_rows)) {
        if (row.facts.severity > Severity::Notice
            && (!worst
                || std::pair(row.facts.severity, row.facts.state)
                    > std::pair(worst->facts.severity, worst->facts.state)))
            worst = &row;
    }
    const QString key = worst ? worst->facts.key.toString() : QString();
    if (std::exchange(m_worstKey, key) != key)
        Q_EMIT worstKeyChanged();
}

int TopologyModel::indexOf(const QString &key) const
{
    const auto parsed = InstanceKey::fromString(key);
    return parsed.ok() ? m_index.value(*parsed, -1) : -1;
}

QRectF TopologyModel::placeOf(const QString &key) const
{
    const int row = indexOf(key);
    return row < 0 ? QRectF() : placeAt(row);
}

QVariantList TopologyModel::groupFrames() const
{
    QVariantList frames;
    for (const QList<int> &members : m_groups) {
        QMap<qsizetype, QRectF> byBand;
        for (const int row : members)
            byBand[m_centers.indexOf(m_rows[row].facts.dataCenter)] |= placeAt(row);
        for (const QRectF &frame : std::as_const(byBand))
            frames << frame;
    }
    return frames;
}

QVariantList TopologyModel::bands() const
{
    QVariantList bands;
    for (const QString &name : m_centers)
        bands << QVariantMap{{QStringLiteral("name"), name},
                             {QStringLiteral("top"), m_bandAt[name].y()},
                             {QStringLiteral("height"), m_bandAt[name].height()}};
    return bands;
}

QString TopologyModel::keyAt(qreal x, qreal y) const
{
    for (int row = 0; row < m_rows.size(); ++row) {
        if (placeAt(row).contains(x, y))
            return m_rows[row].facts.key.toString();
    }
    return {};
}

QSizeF TopologyModel::sizeWith(const QVector4D &metrics) const
{
    for (const auto &[asked, size] : std::as_const(m_sizes)) {
        if (asked == metrics)
            return size;
    }
    const LayoutMetrics wanted{metrics.x(), metrics.y(), metrics.z(), metrics.w()};
    const QSizeF present = layoutOf(false, wanted).size;
    m_sizes.append({metrics, m_plan.isEmpty() ? present : present.expandedTo(layoutOf(true, wanted).size)});
    return m_sizes.last().second;
}

QStringList TopologyModel::keys() const
{
    QStringList keys;
    for (const Row &row : m_rows)
        keys << row.facts.key.toString();
    return keys;
}

QString TopologyModel::rootKey() const
{
    // A server that is alone may stand in a band above the master's.
    const auto order = [this](int row) { return std::pair(!m_rows[row].facts.isTop(), m_layout.places[row].y()); };
    int root = -1;
    for (int i = 0; i < m_rows.size(); ++i) {
        if (m_layout.depths[i] == 0 && (root < 0 || order(i) < order(root)))
            root = i;
    }
    return root < 0 ? QString() : m_rows[root].facts.key.toString();
}

QString TopologyModel::neighbour(const QString &key, int direction) const
{
    const int from = indexOf(key);
    if (from < 0)
        return rootKey();
    if (direction == Direction::Left && m_parents[from] >= 0 && m_layout.ringPlaces[from] == 0)
        return m_rows[m_parents[from]].facts.key.toString();
    int best = -1;
    double least = 0;
    for (int i = 0; i < m_rows.size(); ++i) {
        const QPointF way = m_layout.places[i] - m_layout.places[from];
        const bool vertical = direction == Direction::Up || direction == Direction::Down;
        const bool backward = direction == Direction::Up || direction == Direction::Left;
        const double ahead = (vertical ? way.y() : way.x()) * (backward ? -1 : 1);
        const double aside = std::abs(vertical ? way.x() : way.y());
        if (i == from || ahead <= 0)
            continue;
        // To the right, its own replicas come first, wherever they are; else the nearest server straight ahead.
        const bool own = direction == Direction::Right && m_parents[i] == from;
        const double distance = ahead + 3 * aside + (own ? 0 : 1e6 * (direction == Direction::Right));
        if (best < 0 || distance < least) {
            best = i;
            least = distance;
        }
    }
    return best < 0 ? QString() : m_rows[best].facts.key.toString();
}

QVariant TopologyModel::get(const QString &key) const
{
    const int row = indexOf(key);
    if (row < 0)
        return QVariant::fromValue(nullptr);
    QVariantMap map;
    const QHash<int, QByteArray> names = roleNames();
    for (auto it = names.cbegin(); it != names.cend(); ++it)
        map.insert(QString::fromLatin1(it.value()), data(index(row), it.key()));
    return map;
}

} // namespace baton

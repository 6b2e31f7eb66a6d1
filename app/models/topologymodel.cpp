// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/models/topologymodel.h"

#include "app/models/factroles.h"

#include <QCollator>

namespace baton {

using namespace ui;

namespace {

constexpr int kDefaultMoveMs = 250;
constexpr const char *kPlaceRoles[] = {"x", "y", "w", "h", "depth"};
constexpr int kFirstFact = int(std::size(kPlaceRoles));

QByteArrayList roleList()
{
    QByteArrayList names;
    for (const char *name : kPlaceRoles)
        names << name;
    return names + factNames();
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
    const bool replicates = known.server.instance.isReplica();
    const KnownServerPtr master = replicates ? fleet().find(known.server.instance.replication.master) : nullptr;
    row.orphan = replicates && (!master || fleet().clusterOf(*master) != fleet().clusterOf(known));
    const bool masterGone = master && (master->contact == Contact::Unreachable || master->contact == Contact::Hanging);
    if (facts.state == ServerState::NotReplicating)
        row.edge = EdgeStyle::Dashed;
    else if (facts.state >= ServerState::Connecting || masterGone || facts.state == ServerState::Unknown)
        row.edge = EdgeStyle::Dotted;
    else if (facts.semiSyncReplica == ui::SemiSync::Active)
        row.edge = EdgeStyle::Double;
    return row;
}

/// The rows that the members need: servers that are listed keep their rows, new ones are appended, by key.
QList<TopologyModel::Row> TopologyModel::wanted() const
{
    QSet<InstanceKey> members = fleet().members.value(m_cluster);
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
    sync(m_rows, wanted(), [](const Row &row) { return row.facts.key; });
    m_index.clear();
    for (int i = 0; i < m_rows.size(); ++i)
        m_index.insert(m_rows[i].facts.key, i);
    rereadParents();
    arrangeRows();
    findWorst();
}

bool TopologyModel::rereadParents()
{
    QList<int> parents;
    QMap<QString, QList<int>> groups;
    for (const Row &row : std::as_const(m_rows)) {
        const KnownServerPtr known = fleet().find(row.facts.key);
        const bool replicates = known && known->server.instance.isReplica();
        parents << (replicates ? m_index.value(known->server.instance.replication.master, -1) : -1);
        if (known && parents.last() < 0 && known->server.instance.group.isMember())
            groups[known->server.instance.group.name] << int(parents.size()) - 1;
    }
    const bool regrouped = std::exchange(m_groups, groups) != groups;
    return std::exchange(m_parents, parents) != m_parents || regrouped;
}

void TopologyModel::update(const QSet<InstanceKey> &servers)
{
    if (rereadParents()) { // roles and replica counts of other servers may have changed, too
        rebuild();
        return;
    }
    bool edges = false;
    const auto reread = [&](int at) {
        Row fresh = rowOf(*fleet().find(m_rows[at].facts.key), m_rows[at].facts.replicaCount);
        edges |= fresh.edge != m_rows[at].edge || fresh.orphan != m_rows[at].orphan;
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

/// The parents of the rows in that order, as places in it.
QList<int> TopologyModel::parentsBy(const QList<int> &order) const
{
    QList<int> rank(order.size()), parents(order.size());
    for (int place = 0; place < order.size(); ++place)
        rank[order[place]] = place;
    for (int place = 0; place < order.size(); ++place) {
        const int parent = m_parents[order[place]];
        parents[place] = parent < 0 ? -1 : rank[parent];
    }
    // The layout keeps the members of a loop together, so a group is placed as one.
    for (const QList<int> &members : m_groups) {
        for (qsizetype i = 0; i < members.size(); ++i)
            parents[rank[members[i]]] = rank[members[(i + 1) % members.size()]];
    }
    return parents;
}

void TopologyModel::arrangeRows()
{
    m_order = byName();
    const Layout sorted = arrange(parentsBy(m_order), m_metrics);
    Layout layout = sorted;
    for (int place = 0; place < m_order.size(); ++place) {
        const int row = m_order[place];
        layout.places[row] = sorted.places[place];
        layout.depths[row] = sorted.depths[place];
        layout.ringPlaces[row] = sorted.ringPlaces[place];
        layout.blockColumns[row] = sorted.blockColumns[place];
        layout.lifts[row] = sorted.lifts[place];
    }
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

using namespace ui;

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
    m_glide.stop();
    if (moves && m_glide.duration() > 0)
        m_glide.start();
    else
        glide(1);
}

void TopologyModel::glide(double progress)
{
    if (m_from.size() != m_rows.size())
        return;
    for (int i = 0; i < m_rows.size(); ++i)
        m_at[i] = m_from[i] + (m_layout.places[i] - m_from[i]) * progress;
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
    for (const Row &row : std::as_const(m_rows)) {
        styles << row.edge;
        orphans << row.orphan;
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
        QRectF frame;
        for (const int row : members)
            frame |= placeAt(row);
        frames << frame;
    }
    return frames;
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
    return arrange(parentsBy(m_order), {metrics.x(), metrics.y(), metrics.z(), metrics.w()}).size;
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
    int root = -1;
    for (int i = 0; i < m_rows.size(); ++i) {
        const bool candidate = m_layout.depths[i] == 0;
        if (candidate && (root < 0 || m_layout.places[i].y() < m_layout.places[root].y()))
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

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/models/edgesmodel.h"
#include "app/models/storemodel.h"
#include "app/state/facts.h"

#include <QVariantAnimation>
#include <QVector4D>

namespace baton {

/// The drawing of one cluster: a row per server with its place, and the lines between. Rows keep their identity and
/// glide to new places. Roles: app/README.md.
class TopologyModel : public StoreModel
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString cluster READ cluster WRITE setCluster NOTIFY clusterChanged)
    Q_PROPERTY(qreal nodeWidth READ nodeWidth WRITE setNodeWidth NOTIFY metricsChanged)
    Q_PROPERTY(qreal nodeHeight READ nodeHeight WRITE setNodeHeight NOTIFY metricsChanged)
    Q_PROPERTY(qreal columnGap READ columnGap WRITE setColumnGap NOTIFY metricsChanged)
    Q_PROPERTY(qreal rowGap READ rowGap WRITE setRowGap NOTIFY metricsChanged)
    Q_PROPERTY(QVector4D metrics READ metrics WRITE setMetrics NOTIFY metricsChanged)
    Q_PROPERTY(qreal contentWidth READ contentWidth NOTIFY contentSizeChanged)
    Q_PROPERTY(qreal contentHeight READ contentHeight NOTIFY contentSizeChanged)
    Q_PROPERTY(int moveMs READ moveMs WRITE setMoveMs NOTIFY moveMsChanged)
    Q_PROPERTY(baton::EdgesModel *edges READ edges CONSTANT)
    Q_PROPERTY(QString worstKey READ worstKey NOTIFY worstKeyChanged)
    Q_PROPERTY(bool following READ following NOTIFY clusterChanged)
    Q_PROPERTY(QVariantList groupFrames READ groupFrames NOTIFY moved)
    Q_PROPERTY(int moves READ moves NOTIFY moved)

public:
    TopologyModel();

    int rowCount(const QModelIndex &parent) const override { return parent.isValid() ? 0 : int(m_rows.size()); }
    QVariant data(const QModelIndex &index, int role) const override;

    QString cluster() const { return m_cluster; }
    void setCluster(const QString &cluster);
    qreal nodeWidth() const { return m_metrics.nodeWidth; }
    qreal nodeHeight() const { return m_metrics.nodeHeight; }
    qreal columnGap() const { return m_metrics.columnGap; }
    qreal rowGap() const { return m_metrics.rowGap; }
    void setNodeWidth(qreal width) { setMetric(&LayoutMetrics::nodeWidth, width); }
    void setNodeHeight(qreal height) { setMetric(&LayoutMetrics::nodeHeight, height); }
    void setColumnGap(qreal gap) { setMetric(&LayoutMetrics::columnGap, gap); }
    void setRowGap(qreal gap) { setMetric(&LayoutMetrics::rowGap, gap); }
    /// Node width and height, column gap and row gap, changed together: one new layout instead of four.
    QVector4D metrics() const;
    void setMetrics(const QVector4D &metrics);
    qreal contentWidth() const { return m_layout.size.width(); }
    qreal contentHeight() const { return m_layout.size.height(); }
    int moveMs() const { return m_glide.duration(); }
    void setMoveMs(int duration);
    EdgesModel *edges() { return &m_edges; }
    QString worstKey() const { return m_worstKey; }
    /// The cluster changes because a recovery renamed it, not because the user chose another.
    bool following() const { return m_following; }
    /// Grows with every step of an animation, so that QML bindings read the positions again.
    int moves() const { return m_moves; }
    /// For each replication group, the rectangle that its members cover.
    QVariantList groupFrames() const;
    /// No server is moving to another place.
    bool atRest() const { return m_glide.state() != QAbstractAnimation::Running; }

    Q_INVOKABLE int indexOf(const QString &key) const;
    Q_INVOKABLE QString neighbour(const QString &key, int direction) const;
    Q_INVOKABLE QString rootKey() const;
    /// Of all servers drawn.
    Q_INVOKABLE QStringList keys() const;
    Q_INVOKABLE QVariant get(const QString &key) const;
    /// Where a server stands now; an empty rectangle for one that is not drawn.
    Q_INVOKABLE QRectF placeOf(const QString &key) const;
    /// The server at a point of the drawing; empty for none.
    Q_INVOKABLE QString keyAt(qreal x, qreal y) const;
    /// How large the drawing would be with these metrics.
    Q_INVOKABLE QSizeF sizeWith(const QVector4D &metrics) const;
    const ServerFacts &factsAt(int row) const { return m_rows[row].facts; }
    QRectF placeAt(int row) const { return {m_at.value(row), QSizeF(m_metrics.nodeWidth, m_metrics.nodeHeight)}; }

Q_SIGNALS:
    void clusterChanged();
    void metricsChanged();
    void contentSizeChanged();
    void moveMsChanged();
    void worstKeyChanged();
    void moved();

protected:
    void refresh(const Changes &changes) override;

private:
    struct Row {
        ServerFacts facts;
        bool orphan = false; ///< replicates from a server that is not in this drawing
        ui::EdgeStyle::Value edge = ui::EdgeStyle::Solid;
        friend bool operator==(const Row &, const Row &) = default;
    };
    void follow();
    void rebuild();
    void update(const QSet<InstanceKey> &servers);
    Row rowOf(const KnownServer &known, int replicas) const;
    QList<Row> wanted() const;
    bool rereadParents();
    QList<int> byName() const;
    QList<int> parentsBy(const QList<int> &order) const;
    void arrangeRows();
    void setMetric(double LayoutMetrics::*metric, double value);
    void startGlide();
    void glide(double progress);
    void redrawEdges();
    void findWorst();

    QString m_cluster;
    LayoutMetrics m_metrics;
    QList<Row> m_rows; ///< in order of arrival: rows need no other order, as `places` holds the positions
    QHash<InstanceKey, int> m_index;
    QList<int> m_parents;               ///< by row
    QMap<QString, QList<int>> m_groups; ///< the rows of the members that have no master in the drawing
    QList<InstanceKey> m_placed;        ///< the servers to which the places in m_at belong
    QList<int> m_order;                 ///< the rows in sibling order
    Layout m_layout;                    ///< by row; the final places
    QList<QPointF> m_from, m_at;        ///< by row
    bool m_following = false;
    int m_moves = 0;
    QVariantAnimation m_glide;
    EdgesModel m_edges;
    QString m_worstKey;
};

} // namespace baton

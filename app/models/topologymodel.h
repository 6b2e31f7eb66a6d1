// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/layout/plannedtree.h"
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
    Q_PROPERTY(bool banded READ isBanded WRITE setBanded NOTIFY bandedChanged)
    Q_PROPERTY(QVariantList bands READ bands NOTIFY moved)
    Q_PROPERTY(QVariantMap shared READ shared NOTIFY sharedChanged)
    Q_PROPERTY(QVariantList planned READ planned WRITE setPlanned NOTIFY plannedChanged)
    Q_PROPERTY(PlanView planView READ planView WRITE setPlanView NOTIFY planViewChanged)
    Q_PROPERTY(bool awaitsMoves READ awaitsMoves NOTIFY awaitsMovesChanged)

public:
    /// How `planned` is drawn. The servers that it moves are marked in each view.
    enum PlanView {
        Present,
        Afterwards,
        Underway, ///< the places of afterwards, with the facts of the present
    };
    Q_ENUM(PlanView)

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
    /// For each replication group, the rectangle that its members cover in each band.
    QVariantList groupFrames() const;
    bool isBanded() const { return m_isBanded; }
    void setBanded(bool banded);
    /// `{name, top, height}` for each data centre, from top to bottom; none if no server has one.
    QVariantList bands() const;
    /// The `version`, `binlogFormat` and `gtid` that more than half of the servers have, and `isUniform` if all do.
    QVariantMap shared() const { return m_shared; }
    QVariantList planned() const { return m_planned; }
    void setPlanned(const QVariantList &servers);
    PlanView planView() const { return m_planView; }
    void setPlanView(PlanView view);
    /// The planned tree differs from the present one.
    bool awaitsMoves() const { return !m_plan.isReached(); }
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
    /// How large the drawing would be with these metrics. With a plan, both of its trees fit into that.
    Q_INVOKABLE QSizeF sizeWith(const QVector4D &metrics) const;
    const ServerFacts &factsAt(int row) const { return m_rows[row].facts; }
    bool isMovedAt(int row) const { return !m_rows[row].move.isEmpty(); }
    QRectF placeAt(int row) const { return {m_at.value(row), QSizeF(m_metrics.nodeWidth, m_metrics.nodeHeight)}; }

Q_SIGNALS:
    void clusterChanged();
    void metricsChanged();
    void contentSizeChanged();
    void moveMsChanged();
    void worstKeyChanged();
    void moved();
    void bandedChanged();
    void sharedChanged();
    void plannedChanged();
    void planViewChanged();
    void awaitsMovesChanged();

protected:
    void refresh(const Changes &changes) override;

private:
    struct Row {
        ServerFacts facts;
        InstanceKey presentSource, plannedSource; ///< the same without a plan
        QString move;                             ///< see PlannedTree::moveOf()
        ui::EdgeStyle::Value edge = ui::EdgeStyle::Solid;
        friend bool operator==(const Row &, const Row &) = default;
    };
    void follow();
    void rebuild();
    void update(const QSet<InstanceKey> &servers);
    Row rowOf(const KnownServer &known, int replicas) const;
    QList<Row> wanted() const;
    bool showsPlan() const { return m_planView != Present; }
    const InstanceKey &sourceOf(const Row &row) const { return showsPlan() ? row.plannedSource : row.presentSource; }
    void findParents();
    void findBands();
    void findShared();
    QList<int> byName() const;
    Layout layoutOf(bool isPlanned, const LayoutMetrics &metrics) const;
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
    bool m_isBanded = true;
    QStringList m_centers;                       ///< the names of the bands
    QHash<QString, QRectF> m_bandFrom, m_bandAt; ///< by name
    QVariantMap m_shared;
    QVariantList m_planned;
    PlannedTree m_plan;
    PlanView m_planView = Present;
    mutable QList<std::pair<QVector4D, QSizeF>> m_sizes; ///< results of sizeWith(), which each step of a zoom asks for
    bool m_following = false;
    int m_moves = 0;
    QVariantAnimation m_glide;
    EdgesModel m_edges;
    QString m_worstKey;
};

} // namespace baton

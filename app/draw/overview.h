// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/models/topologymodel.h"

#include <QColor>
#include <QHash>
#include <QImage>
#include <QQuickPaintedItem>

namespace baton {

/// Draws in one item everything that may occur in thousands: all lines, and the servers while they are dots. Only what
/// is in view is painted. Properties: app/README.md.
class Overview : public QQuickPaintedItem
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(baton::TopologyModel *topology READ topology WRITE setTopology NOTIFY topologyChanged)
    Q_PROPERTY(QPointF offset MEMBER m_offset NOTIFY lookChanged)
    Q_PROPERTY(qreal zoom MEMBER m_zoom NOTIFY lookChanged)
    Q_PROPERTY(qreal weight MEMBER m_weight NOTIFY lookChanged)
    Q_PROPERTY(bool dots MEMBER m_dots NOTIFY lookChanged)
    Q_PROPERTY(QColor line MEMBER m_line NOTIFY lookChanged)
    Q_PROPERTY(QColor edge MEMBER m_edge NOTIFY lookChanged)
    Q_PROPERTY(QColor text MEMBER m_text NOTIFY lookChanged)
    Q_PROPERTY(QColor crown MEMBER m_crown NOTIFY lookChanged)
    Q_PROPERTY(QColor warning MEMBER m_warning NOTIFY lookChanged)
    Q_PROPERTY(QColor critical MEMBER m_critical NOTIFY lookChanged)
    Q_PROPERTY(QColor good MEMBER m_good NOTIFY lookChanged)
    Q_PROPERTY(QColor accent MEMBER m_accent NOTIFY lookChanged)
    Q_PROPERTY(int drawnDots READ drawnDots NOTIFY painted)

public:
    Overview();

    TopologyModel *topology() const { return m_topology; }
    void setTopology(TopologyModel *topology);
    int drawnDots() const { return m_drawnDots; }

    void paint(QPainter *painter) override;

Q_SIGNALS:
    void topologyChanged();
    void lookChanged();
    /// A frame was painted; told from the render thread.
    void painted();

private:
    /// Everything by which two dots can differ.
    struct Dot {
        enum Shape { Circle, Square, Diamond } shape = Circle;
        QColor ink;
        enum Fill { Pale, Full, Empty } fill = Pale;
        bool gone = false;
    };
    QRectF placed(const QRectF &drawing) const;
    void paintLines(QPainter &painter, ui::EdgeStyle::Value style) const;
    QBrush brushOf(ui::EdgeStyle::Value style) const;
    void paintDots(QPainter &painter);
    Dot dotOf(const ServerFacts &facts, bool isMoved) const;
    const QImage &imageOf(const Dot &dot, qreal ratio);
    void paintDot(QPainter &painter, const Dot &dot, qreal size) const;

    QPointer<TopologyModel> m_topology;
    QPointF m_offset;
    qreal m_zoom = 1;
    qreal m_weight = 1.5;
    bool m_dots = false;
    QColor m_line, m_edge, m_text, m_crown, m_warning, m_critical, m_good, m_accent;
    int m_drawnDots = 0;
    QHash<QString, QImage> m_images; ///< of the dots, at this size and in these colours
    QString m_imagesFor;
};

} // namespace baton

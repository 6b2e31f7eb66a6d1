// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/draw/overview.h"

#include <QPainter>

namespace baton {

using namespace ui;

Overview::Overview()
{
    connect(this, &Overview::lookChanged, this, [this] { update(); });
}

void Overview::setTopology(TopologyModel *topology)
{
    if (m_topology == topology)
        return;
    if (m_topology) {
        m_topology->disconnect(this);
        m_topology->edges()->disconnect(this);
    }
    m_topology = topology;
    if (topology) {
        const auto again = [this] { update(); };
        connect(topology, &QAbstractItemModel::dataChanged, this, again);
        connect(topology, &QAbstractItemModel::rowsInserted, this, again);
        connect(topology, &QAbstractItemModel::rowsRemoved, this, again);
        connect(topology->edges(), &QAbstractItemModel::dataChanged, this, again);
    }
    update();
    Q_EMIT topologyChanged();
}

void Overview::paint(QPainter *painter)
{
    m_drawnDots = 0;
    if (!m_topology)
        return;
    painter->setBrushOrigin(m_offset);
    for (const auto style : {EdgeStyle::Solid, EdgeStyle::Double, EdgeStyle::Dotted, EdgeStyle::Dashed})
        paintLines(*painter, style);
    if (m_dots)
        paintDots(*painter);
    Q_EMIT painted();
}

QRectF Overview::placed(const QRectF &drawing) const
{
    return {m_offset + drawing.topLeft() * m_zoom, drawing.size() * m_zoom};
}

void Overview::paintLines(QPainter &painter, EdgeStyle::Value style) const
{
    const QBrush brush = brushOf(style);
    for (const QPolygonF &line : m_topology->edges()->edges()[size_t(style)]) {
        for (qsizetype i = 1; i < line.size(); ++i)
            paintSegment(painter, m_offset + line[i - 1] * m_zoom, m_offset + line[i] * m_zoom, style, brush);
    }
}

/// Stopped and connecting lines are textures: dashing thousands of paths takes longer than all the rest.
QBrush Overview::brushOf(EdgeStyle::Value style) const
{
    if (style == EdgeStyle::Solid || style == EdgeStyle::Double)
        return m_line;
    const int period = style == EdgeStyle::Dashed ? 10 : 5;
    const int on = style == EdgeStyle::Dashed ? 6 : 2;
    QImage texture(period, period, QImage::Format_ARGB32_Premultiplied);
    texture.fill(Qt::transparent);
    const QColor ink = style == EdgeStyle::Dashed ? m_critical : m_warning;
    for (int y = 0; y < period; ++y) {
        for (int x = 0; x < period; ++x) {
            if ((x + y) % period < on)
                texture.setPixelColor(x, y, ink);
        }
    }
    return QBrush(texture);
}

/// All lines run along an axis: rectangles are drawn sharply and fast.
void Overview::paintSegment(QPainter &painter, const QPointF &from, const QPointF &to, EdgeStyle::Value style,
                            const QBrush &brush) const
{
    const qreal thick = std::max<qreal>(1, std::round(m_weight));
    const QRectF line = QRectF(from, to).normalized().adjusted(-thick / 2, -thick / 2, thick / 2, thick / 2);
    if (!line.intersects(boundingRect()))
        return;
    const QRect pixels(qRound(line.x()), qRound(line.y()), std::max(1, qRound(line.width())),
                       std::max(1, qRound(line.height())));
    const QRect seen = pixels.intersected(boundingRect().toAlignedRect());
    if (style != EdgeStyle::Double) {
        painter.fillRect(seen, brush);
        return;
    }
    const int apart = std::max(1, qRound(thick));
    const bool level = pixels.width() >= pixels.height();
    painter.fillRect(seen.translated(level ? 0 : -apart, level ? -apart : 0), brush);
    painter.fillRect(seen.translated(level ? 0 : apart, level ? apart : 0), brush);
}

void Overview::paintDots(QPainter &painter)
{
    const qreal ratio = painter.device()->devicePixelRatio();
    const QString look = QStringLiteral("%1 %2 %3").arg(m_zoom).arg(ratio).arg(m_text.rgba());
    if (std::exchange(m_imagesFor, look) != look)
        m_images.clear();
    const QRectF view = boundingRect();
    for (int row = 0; row < m_topology->count(); ++row) {
        const QRectF at = placed(m_topology->placeAt(row));
        if (!at.intersects(view))
            continue;
        const QImage &image = imageOf(dotOf(m_topology->factsAt(row)), ratio);
        const QSizeF size = QSizeF(image.size()) / ratio;
        painter.drawImage(at.center() - QPointF(size.width() / 2, size.height() / 2), image);
        ++m_drawnDots;
    }
}

/// The shape is the role (diamond: takes writes; square: has replicas; circle: the rest), the filling the state: full
/// is bad, a pale ring is well. A server that cannot be reached has a stroke across.
Overview::Dot Overview::dotOf(const ServerFacts &facts) const
{
    const bool top = facts.isTop();
    const bool bad = facts.severity >= Severity::Warning;
    Dot dot;
    dot.shape = top ? Dot::Diamond : facts.role == ServerRole::Intermediate ? Dot::Square : Dot::Circle;
    dot.ink = facts.severity >= Severity::Critical ? m_critical : bad ? m_warning : top ? m_crown : m_edge;
    dot.fill = bad ? Dot::Full : facts.downtimed ? Dot::Empty : Dot::Pale;
    dot.gone = facts.state == ServerState::Unreachable || facts.state == ServerState::Hanging;
    return dot;
}

/// Thousands of dots share about a dozen images.
const QImage &Overview::imageOf(const Dot &dot, qreal ratio)
{
    const QString name = QStringLiteral("%1 %2 %3 %4").arg(dot.shape).arg(dot.fill).arg(dot.gone).arg(dot.ink.rgba());
    QImage &image = m_images[name];
    if (!image.isNull())
        return image;
    const qreal size = m_topology->nodeWidth() * m_zoom;
    const int pixels = int(std::ceil(size * 1.8 * ratio));
    image = QImage(pixels, pixels, QImage::Format_ARGB32_Premultiplied);
    image.fill(Qt::transparent);
    QPainter painter(&image);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.translate(pixels / 2.0, pixels / 2.0);
    painter.scale(ratio, ratio);
    paintDot(painter, dot, size);
    painter.end();
    image.setDevicePixelRatio(ratio);
    return image;
}

void Overview::paintDot(QPainter &painter, const Dot &dot, qreal size) const
{
    const qreal thick = std::max(1.0, size / 9);
    const qreal half = size / 2 * (dot.shape == Dot::Diamond ? 0.85 : 0.95) - thick / 2;
    QColor ground = dot.ink;
    if (dot.fill != Dot::Full)
        ground.setAlphaF(dot.fill == Dot::Pale ? 0.25F : 0.0F);
    const QRectF box(-half, -half, 2 * half, 2 * half);
    painter.setPen(QPen(dot.ink, thick));
    painter.setBrush(ground);
    painter.save();
    if (dot.shape == Dot::Diamond)
        painter.rotate(45);
    if (dot.shape == Dot::Circle)
        painter.drawEllipse(box);
    else
        painter.drawRoundedRect(box, size / 10, size / 10);
    painter.restore();
    if (!dot.gone)
        return;
    painter.setPen(QPen(m_text, std::max(1.0, size / 7)));
    painter.drawLine(QPointF(-size * 0.57, size * 0.57), QPointF(size * 0.57, -size * 0.57));
}

} // namespace baton

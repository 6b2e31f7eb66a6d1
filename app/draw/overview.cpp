// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/draw/overview.h"

#include <QPainter>
#include <QPainterPath>
#include <QSet>

namespace baton {

using namespace ui;

namespace {

/// Paints lines of one style. They run along the axes: rectangles are drawn sharply and fast. Round corners tell a
/// branch from a crossing.
class LinePainter
{
public:
    LinePainter(QPainter &painter, const QRect &view, QBrush brush, int width, int radius)
        : m_painter(painter)
        , m_view(view)
        , m_brush(std::move(brush))
        , m_width(width)
        , m_radius(radius)
    {
    }

    void paint(const QPolygon &line)
    {
        QPoint from = line.first();
        for (qsizetype i = 1; i + 1 < line.size(); ++i) {
            const QPoint in = line[i] - line[i - 1], out = line[i + 1] - line[i];
            const int radius = std::min({m_radius, in.manhattanLength() / 2, out.manhattanLength() / 2});
            const QPoint before = line[i] - along(in, radius), after = line[i] + along(out, radius);
            paintStraight(from, before);
            if (radius > 0)
                paintCorner(before, line[i], after);
            from = after;
        }
        paintStraight(from, line.last());
    }

private:
    static QPoint along(const QPoint &way, int length)
    {
        return {std::clamp(way.x(), -length, length), std::clamp(way.y(), -length, length)};
    }
    /// The lines to hundreds of replicas begin in the same way, and that is painted once.
    bool isNew(const QPoint &from, const QPoint &to)
    {
        const auto before = m_painted.size();
        m_painted.insert({{from.x(), from.y()}, {to.x(), to.y()}});
        return m_painted.size() > before;
    }
    void paintStraight(const QPoint &from, const QPoint &to)
    {
        constexpr int kShort = 16; // painted faster than looked up
        const int before = m_width / 2, after = m_width - before - 1;
        const QRect seen = QRect::span(from, to).adjusted(-before, -before, after, after) & m_view;
        if (!seen.isEmpty() && (seen.width() + seen.height() < kShort || isNew(seen.topLeft(), seen.bottomRight())))
            m_painter.fillRect(seen, m_brush);
    }
    void paintCorner(const QPoint &from, const QPoint &corner, const QPoint &to)
    {
        if (!m_view.contains(corner) || !isNew(from, to))
            return;
        QPainterPath path(from);
        path.quadTo(corner, to);
        const qreal shift = m_width % 2 == 0 ? 0 : 0.5; // to the middle of the straight parts
        m_painter.setRenderHint(QPainter::Antialiasing);
        m_painter.strokePath(path.translated(shift, shift), QPen(m_brush, m_width, Qt::SolidLine, Qt::FlatCap));
        m_painter.setRenderHint(QPainter::Antialiasing, false);
    }

    QPainter &m_painter;
    const QRect m_view;
    const QBrush m_brush;
    const int m_width, m_radius;
    QSet<std::pair<std::pair<int, int>, std::pair<int, int>>> m_painted;
};

} // namespace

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
    for (const auto style : kPaintOrder)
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
    constexpr qreal kRadius = 8;
    const int thin = std::max(1, qRound(m_weight));
    const bool isThick = !m_dots && (style == EdgeStyle::Thick || style == EdgeStyle::Planned);
    LinePainter lines(painter, boundingRect().toAlignedRect(), brushOf(style), isThick ? thin + 1 : thin,
                      m_dots ? 0 : qRound(kRadius * m_zoom));
    QPolygon pixels;
    for (const QPolygonF &line : m_topology->edges()->edges()[size_t(style)]) {
        pixels.clear();
        for (const QPointF &point : line)
            pixels << (m_offset + point * m_zoom).toPoint();
        lines.paint(pixels);
    }
}

/// Stopped and connecting lines are textures: dashing thousands of paths takes longer than all the rest.
QBrush Overview::brushOf(EdgeStyle::Value style) const
{
    if (style == EdgeStyle::Solid)
        return m_line;
    if (style == EdgeStyle::Thick || style == EdgeStyle::Planned)
        return style == EdgeStyle::Thick ? m_good : m_accent;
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
        const QImage &image = imageOf(dotOf(m_topology->factsAt(row), m_topology->isMovedAt(row)), ratio);
        const QSizeF size = QSizeF(image.size()) / ratio;
        painter.drawImage(at.center() - QPointF(size.width() / 2, size.height() / 2), image);
        ++m_drawnDots;
    }
}

/// The shape is the role (diamond: takes writes; square: has replicas; circle: the rest), the filling the state: full
/// is bad, a pale ring is well. A server that cannot be reached has a stroke across.
Overview::Dot Overview::dotOf(const ServerFacts &facts, bool isMoved) const
{
    const bool top = facts.isTop();
    const bool bad = facts.severity >= Severity::Warning;
    Dot dot;
    dot.shape = top ? Dot::Diamond : facts.role == ServerRole::Intermediate ? Dot::Square : Dot::Circle;
    dot.ink = facts.severity >= Severity::Critical ? m_critical : bad ? m_warning : top ? m_crown : m_edge;
    if (isMoved && !bad)
        dot.ink = m_accent;
    const bool rests = facts.downtimed || facts.roles.contains(u"drained");
    dot.fill = bad || isMoved ? Dot::Full : rests ? Dot::Empty : Dot::Pale;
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

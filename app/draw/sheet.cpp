// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/draw/sheet.h"

#include <QBuffer>
#include <QPainter>
#include <QPdfWriter>
#include <QSvgGenerator>

namespace baton {

namespace {

constexpr qreal kSheetMargin = 32; ///< lines of rings reach to the left of the first card
constexpr qreal kBandLabel = 112;
constexpr qreal kSheetHead = 28;
constexpr int kSheetDpi = 96;
constexpr qreal kLeastPrintScale = 0.6; ///< the small texts are then 5 pt high

QFont fontOf(const Sheet &sheet, int pixels, QFont::Weight weight = QFont::Normal)
{
    QFont font(sheet.fontFamily);
    font.setPointSizeF(pixels * 72.0 / kSheetDpi);
    font.setWeight(weight);
    return font;
}

void paintText(QPainter &painter, const QRectF &box, Qt::Alignment side, const QString &text)
{
    const QString shown = painter.fontMetrics().elidedText(text, Qt::ElideMiddle, int(box.width()));
    painter.drawText(box, int(side | Qt::AlignVCenter) | Qt::TextDontClip, shown);
}

void paintCard(QPainter &painter, const Sheet &sheet, const Sheet::Card &card)
{
    painter.setPen(QPen(card.frame, card.isStrong ? 2 : 1));
    painter.setBrush(card.ground);
    painter.drawRoundedRect(card.place, 6, 6);
    QRectF line = card.place.adjusted(12, 6, -12, -6);
    line.setHeight(line.height() / 3);
    painter.setPen(Qt::black);
    painter.setFont(fontOf(sheet, 11));
    paintText(painter, line, Qt::AlignRight, card.measure);
    paintText(painter, line.translated(0, line.height()), Qt::AlignLeft, card.state);
    paintText(painter, line.translated(0, 2 * line.height()), Qt::AlignLeft, card.about);
    line.setWidth(line.width() - painter.fontMetrics().horizontalAdvance(card.measure));
    painter.setFont(fontOf(sheet, 13, QFont::Bold));
    paintText(painter, line, Qt::AlignLeft, card.title);
}

void paintBand(QPainter &painter, const Sheet &sheet, const Sheet::Band &band)
{
    const QRectF place(-kBandLabel - kSheetMargin / 2, band.top, sheet.size.width() + kBandLabel + kSheetMargin,
                       band.height);
    painter.setPen(Qt::NoPen);
    painter.setBrush(QColor(0xf1, 0xf2, 0xf5));
    painter.drawRoundedRect(place, 8, 8);
    painter.setPen(Qt::black);
    painter.setFont(fontOf(sheet, 13, QFont::Bold));
    paintText(painter, {place.x() + 12, place.y() + 6, kBandLabel - 24, kSheetHead}, Qt::AlignLeft, band.name);
}

void paintLines(QPainter &painter, const QList<QPolygonF> &lines, const QPen &pen)
{
    painter.setPen(pen);
    painter.setBrush(Qt::NoBrush);
    for (const QPolygonF &line : lines)
        painter.drawPolyline(line);
}

/// Paints the cards that touch `part`, and the bands and lines.
void paintDrawing(QPainter &painter, const Sheet &sheet, const QRectF &part)
{
    const auto pen = [](Qt::GlobalColor color, qreal width, Qt::PenStyle style = Qt::SolidLine) {
        return QPen(color, width, style, Qt::FlatCap, Qt::MiterJoin);
    };
    const std::array pens{pen(Qt::darkGray, 1.5), pen(Qt::darkRed, 1.5, Qt::DashLine),
                          pen(Qt::darkYellow, 1.5, Qt::DotLine), pen(Qt::darkGreen, 3),
                          pen(Qt::darkBlue, 3)}; // by ui::EdgeStyle
    for (const Sheet::Band &band : sheet.bands)
        paintBand(painter, sheet, band);
    for (const auto style : kPaintOrder)
        paintLines(painter, sheet.edges.at(style), pens.at(style));
    for (const Sheet::Card &card : sheet.cards) {
        if (card.place.intersects(part))
            paintCard(painter, sheet, card);
    }
}

void paintHead(QPainter &painter, const Sheet &sheet, const QRectF &box, const QString &text)
{
    painter.setPen(Qt::black);
    painter.setFont(fontOf(sheet, 13, QFont::Bold));
    paintText(painter, box, Qt::AlignLeft, text);
}

QRectF wholeOf(const Sheet &sheet)
{
    const qreal left = kSheetMargin + (sheet.bands.isEmpty() ? 0 : kBandLabel);
    return QRectF({}, sheet.size).adjusted(-left, -kSheetMargin, kSheetMargin, kSheetMargin);
}

} // namespace

QByteArray svgOf(const Sheet &sheet)
{
    constexpr qreal kLeastWidth = 640; // for the title
    const QRectF whole = wholeOf(sheet);
    const QRectF page(0, 0, std::max(whole.width(), kLeastWidth), whole.height() + kSheetHead);
    QBuffer file;
    QSvgGenerator svg;
    svg.setOutputDevice(&file);
    svg.setResolution(kSheetDpi);
    svg.setSize(page.size().toSize());
    svg.setViewBox(page);
    svg.setTitle(sheet.title.toHtmlEscaped()); // Qt 6.4 writes it as it is
    svg.setDescription({});
    QPainter painter(&svg);
    painter.fillRect(page, Qt::white);
    paintHead(painter, sheet, {kSheetMargin, kSheetMargin / 2, page.width() - 2 * kSheetMargin, kSheetHead},
              sheet.title);
    painter.translate(QPointF(0, kSheetHead) - whole.topLeft());
    paintDrawing(painter, sheet, whole);
    painter.end();
    return file.data();
}

QByteArray pdfOf(const Sheet &sheet)
{
    QBuffer file;
    file.open(QIODevice::WriteOnly);
    QPdfWriter pdf(&file);
    pdf.setTitle(sheet.title);
    pdf.setResolution(kSheetDpi);
    pdf.setPageLayout({QPageSize(QPageSize::A4), QPageLayout::Landscape, {10, 10, 10, 10}, QPageLayout::Millimeter});
    const QRectF whole = wholeOf(sheet);
    const QRectF room(0, kSheetHead, pdf.width(), pdf.height() - kSheetHead);
    const qreal scale =
        std::clamp(std::min(room.width() / whole.width(), room.height() / whole.height()), kLeastPrintScale, 1.0);
    const QSizeF part = room.size() / scale;
    // Pages overlap by a card, so that each card is whole on one of them.
    const QSizeF stride = part - (sheet.cards.isEmpty() ? QSizeF(0, 0) : sheet.cards.first().place.size());
    const auto pages = [](qreal all, qreal one, qreal step) {
        return 1 + int(std::ceil(std::max(0.0, all - one - 1) / step));
    };
    const int columns = pages(whole.width(), part.width(), stride.width());
    const int count = columns * pages(whole.height(), part.height(), stride.height());
    QPainter painter(&pdf);
    for (int page = 0; page < count; ++page) {
        if (page > 0)
            pdf.newPage();
        const int row = page / columns, column = page % columns;
        const QString number = count == 1 ? QString() : QStringLiteral("  ·  %1/%2").arg(page + 1).arg(count);
        paintHead(painter, sheet, {0, 0, room.width(), kSheetHead}, sheet.title + number);
        const QPointF corner = whole.topLeft() + QPointF(column * stride.width(), row * stride.height());
        painter.save();
        painter.setClipRect(room);
        painter.translate(room.topLeft());
        painter.scale(scale, scale);
        painter.translate(-corner);
        paintDrawing(painter, sheet, {corner, part});
        painter.restore();
    }
    painter.end();
    return file.data();
}

} // namespace baton

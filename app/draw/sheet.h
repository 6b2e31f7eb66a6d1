// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/layout/treelayout.h"

#include <QColor>
#include <QList>
#include <QRectF>

namespace baton {

/// A whole cluster as cards on white, whatever the window shows of it: for SVG and for paper.
struct Sheet {
    struct Card {
        QRectF place;
        QString title, state, about, measure;
        QColor frame, ground;
        bool isStrong = false; ///< its frame is thick
    };
    struct Band {
        QString name;
        qreal top = 0, height = 0;
    };
    QString title, fontFamily;
    QSizeF size; ///< of cards and lines together
    QList<Card> cards;
    EdgeLists edges;
    QList<Band> bands{};
};

QByteArray svgOf(const Sheet &sheet);
/// A4, landscape. A drawing that would be too small to read on one page goes on over several, row by row.
QByteArray pdfOf(const Sheet &sheet);

} // namespace baton

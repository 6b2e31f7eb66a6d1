// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/session/drawingfiles.h"

#include "app/draw/sheet.h"

namespace baton {

void DrawingFiles::saveSheet(const QString &name, const QString &title, const QString &fontFamily,
                             TopologyModel *topology, const QVariantList &cards)
{
    Sheet sheet{
        title, fontFamily, {topology->contentWidth(), topology->contentHeight()}, {}, topology->edges()->edges()};
    for (const QVariant &one : cards) {
        const QVariantMap card = one.toMap();
        const auto field = [&card](const char *key) { return card.value(QLatin1StringView(key)); };
        sheet.cards << Sheet::Card{topology->placeOf(field("key").toString()),
                                   field("title").toString(),
                                   field("about").toString(),
                                   field("state").toString(),
                                   field("measure").toString(),
                                   field("frame").value<QColor>(),
                                   field("ground").value<QColor>(),
                                   field("isStrong").toBool(),
                                   field("center").value<QColor>()};
    }
    write(name, name.endsWith(u".pdf") ? pdfOf(sheet) : svgOf(sheet));
}

} // namespace baton

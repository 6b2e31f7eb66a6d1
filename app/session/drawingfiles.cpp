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
                                   field("state").toString(),
                                   field("about").toString(),
                                   field("measure").toString(),
                                   field("frame").value<QColor>(),
                                   field("ground").value<QColor>(),
                                   field("isStrong").toBool()};
    }
    for (const QVariant &one : topology->bands()) {
        const QVariantMap band = one.toMap();
        const auto field = [&band](const char *key) { return band.value(QLatin1StringView(key)); };
        sheet.bands << Sheet::Band{field("name").toString(), field("top").toReal(), field("height").toReal()};
    }
    write(name, name.endsWith(u".pdf") ? pdfOf(sheet) : svgOf(sheet));
}

} // namespace baton

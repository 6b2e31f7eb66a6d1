// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/session/downloads.h"

#include <QBuffer>
#include <QDir>
#include <QSaveFile>
#include <QStandardPaths>

namespace baton {

/// Spreadsheets execute texts that begin like a formula, some also after a tab, a line break or a space.
static QString csvCell(QString text)
{
    if (!text.isEmpty() && (text.front().isSpace() || QStringLiteral("=+-@").contains(text.front())))
        text.prepend(u'\'');
    return u'"' + text.replace(u'"', QStringLiteral("\"\"")) + u'"';
}

void Downloads::write(const QString &name, const QByteArray &content)
{
    const QDir folder(QStandardPaths::writableLocation(QStandardPaths::DownloadLocation));
    QSaveFile file(folder.filePath(name));
    const bool written = folder.mkpath(QStringLiteral(".")) && file.open(QIODevice::WriteOnly)
        && file.write(content) == content.size() && file.commit();
    m_saved = written ? QDir::toNativeSeparators(file.fileName()) : QString();
    m_saveError = written ? QString() : QStringLiteral("%1: %2").arg(file.fileName(), file.errorString());
    Q_EMIT savedChanged();
}

void Downloads::saveCsv(const QString &name, const QVariantList &rows)
{
    QString text;
    for (const QVariant &row : rows) {
        QStringList cells;
        for (const QString &cell : row.toStringList())
            cells << csvCell(cell);
        text += cells.join(u',') + QStringLiteral("\r\n");
    }
    write(name, "\xEF\xBB\xBF" + text.toUtf8()); // else spreadsheets guess the encoding
}

void Downloads::savePng(const QString &name, const QImage &image)
{
    QBuffer png;
    image.save(&png, "PNG");
    write(name, png.data());
}

void Downloads::reset()
{
    m_saved.clear();
    m_saveError.clear();
    Q_EMIT savedChanged();
}

} // namespace baton

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QImage>
#include <QQmlEngine>

namespace baton {

/// Writes files into the user's download folder. Properties: app/README.md.
class Downloads : public QObject
{
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString saved READ saved NOTIFY savedChanged)
    Q_PROPERTY(QString saveError READ saveError NOTIFY savedChanged)

public:
    QString saved() const { return m_saved; } ///< the file that was written last
    QString saveError() const { return m_saveError; }

    /// `rows` of texts; the first one has the names of the columns.
    Q_INVOKABLE void saveCsv(const QString &name, const QVariantList &rows);
    Q_INVOKABLE void savePng(const QString &name, const QImage &image);
    /// Forgets what was saved.
    Q_INVOKABLE void reset();

Q_SIGNALS:
    void savedChanged();

protected:
    void write(const QString &name, const QByteArray &content);

private:
    QString m_saved, m_saveError;
};

} // namespace baton

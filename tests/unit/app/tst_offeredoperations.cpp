// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/operation.h"
#include "tests/support/testmain.h"

#include <QDirIterator>

using namespace baton;
using namespace Qt::StringLiterals;

/// The console must not fall behind the API unnoticed.
class TstOfferedOperations : public QObject
{
    Q_OBJECT

    static QString read(const QString &path)
    {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }

    /// Without the demo service, and without the words by which Ctrl+K finds a command.
    static QString consoleSources()
    {
        QString all;
        for (const QString &directory : {u"app"_s, u"qml"_s}) {
            for (QDirIterator files(directory, {u"*.cpp"_s, u"*.h"_s, u"*.qml"_s}, QDir::Files,
                                    QDirIterator::Subdirectories);
                 files.hasNext();) {
                if (const QString path = files.next(); !path.contains(u"/demo/"))
                    all += read(path);
            }
        }
        return all.remove(QRegularExpression(u"words: \"[^\"]*\""_s));
    }

private Q_SLOTS:
    void everyWriteIsOfferedOrLeftOutWithAReason()
    {
        QStringList leftOut;
        for (const QString &line : read(u"tests/data/api/not-in-console.tsv"_s).split(u'\n', Qt::SkipEmptyParts)) {
            QVERIFY2(!line.section(u'\t', 0, 0).isEmpty(), qPrintable(line));
            leftOut << line.section(u'\t', 1).split(u' ');
        }
        const QString sources = consoleSources();
        QStringList missing;
        for (const Operation &operation : operations()) {
            const QString name = QString::fromUtf8(operation.paths.front().data()).remove(u"/v2"_s).section(u'/', 2, 2);
            if (operation.right == Right::Write && !sources.contains(u'"' + name + u'"'))
                missing << name;
        }
        missing.removeDuplicates();
        missing.sort();
        leftOut.sort();
        QVERIFY2(missing == leftOut, qPrintable(u"not-in-console.tsv must list exactly: "_s + missing.join(u' ')));
    }
};

BATON_TEST(TstOfferedOperations)

#include "tst_offeredoperations.moc"

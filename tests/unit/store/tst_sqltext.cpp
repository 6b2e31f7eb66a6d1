// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/sql/sqltext.h"
#include "tests/support/testmain.h"

#include <limits>

using namespace baton;

/// The one place where values become part of a statement's text.
class TstSqlText : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void literals_data();
    void literals();
    void marksAreReplacedOutsideQuotesOnly();
    void asManyValuesAsMarks();
};

void TstSqlText::literals_data()
{
    QTest::addColumn<QVariant>("value");
    QTest::addColumn<QByteArray>("literal");
    QTest::newRow("number") << QVariant(-7) << QByteArray("-7");
    QTest::newRow("unsigned") << QVariant::fromValue<quint64>(std::numeric_limits<quint64>::max())
                              << QByteArray("18446744073709551615");
    QTest::newRow("flag") << QVariant(true) << QByteArray("1");
    QTest::newRow("no number") << QVariant(QMetaType(QMetaType::LongLong)) << QByteArray("NULL");
    QTest::newRow("no text") << QVariant(QString()) << QByteArray("NULL");
    QTest::newRow("empty text") << QVariant(QStringLiteral("")) << QByteArray("''");
    QTest::newRow("quotes") << QVariant(QStringLiteral("o'clock \"x\" `y`")) << QByteArray("'o\\'clock \"x\" `y`'");
    QTest::newRow("backslash at the end") << QVariant(QStringLiteral("a\\")) << QByteArray("'a\\\\'");
    QTest::newRow("way out") << QVariant(QStringLiteral("\\'; drop table x; --"))
                             << QByteArray("'\\\\\\'; drop table x; --'");
    QTest::newRow("zero") << QVariant(QString(QChar(u'\0'))) << QByteArray("'\\0'");
    QTest::newRow("lines") << QVariant(QStringLiteral("a\r\nb\x1a")) << QByteArray("'a\\r\\nb\\Z'");
    QTest::newRow("other scripts") << QVariant(QStringLiteral("größe 世")) << QStringLiteral("'größe 世'").toUtf8();
    QTest::newRow("bytes") << QVariant(QByteArray("\x00'\xff", 3)) << QByteArray("x'0027ff'");
}

void TstSqlText::literals()
{
    QFETCH(QVariant, value);
    QFETCH(QByteArray, literal);
    QCOMPARE(mysqlLiteral(value), literal);
}

void TstSqlText::marksAreReplacedOutsideQuotesOnly()
{
    const auto text = withLiterals(QStringLiteral("select '?', \"it's ?\", `?` from t where a = ? and b = ?"),
                                   {QStringLiteral("?"), 2});
    QVERIFY(text.ok());
    QCOMPARE(*text, QByteArray("select '?', \"it's ?\", `?` from t where a = '?' and b = 2"));
}

void TstSqlText::asManyValuesAsMarks()
{
    QCOMPARE(int(withLiterals(QStringLiteral("select ?"), {}).error().code), int(ErrorCode::Internal));
    QCOMPARE(int(withLiterals(QStringLiteral("select 1"), {1}).error().code), int(ErrorCode::Internal));
}

BATON_TEST(TstSqlText)
#include "tst_sqltext.moc"

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/config/credentials.h"
#include "server/config/reading/jsonreader.h"
#include "tests/support/testmain.h"

#include <QStringEncoder>

using namespace baton;

class TstJsonReader : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void readsValues();
    void keepsOrderRepeatsAndLines();
    void ignoresWhatFollows();
    void isReadAsPeopleSaveIt_data();
    void isReadAsPeopleSaveIt();
    void oneOddByteChangesNothingElse();
    void errorsNameTheLine_data();
    void errorsNameTheLine();
    void credentials_data();
    void credentials();
};

void TstJsonReader::readsValues()
{
    const auto json =
        readJson("{\"a\": [1, -2.5e3, true, false, null, \"\\u00e9\\n\\\"\\\\\\/\"], \"b\": {}, \"c\": []}");
    QVERIFY2(json.ok(), json.ok() ? "" : qPrintable(json.error().message));
    QCOMPARE(json->members.size(), 3);
    const auto &items = json->members.at(0).second.items;
    QCOMPARE(items.size(), 6);
    QCOMPARE(items.at(1).text, QStringLiteral("-2.5e3"));
    QVERIFY(items.at(2).boolean && !items.at(3).boolean);
    QCOMPARE(int(items.at(4).kind), int(JsonNode::Kind::Null));
    QCOMPARE(items.at(5).text, QStringLiteral("\u00e9\n\"\\/"));
    QCOMPARE(int(json->members.at(1).second.kind), int(JsonNode::Kind::Object));
}

void TstJsonReader::keepsOrderRepeatsAndLines()
{
    const auto json = readJson("\xEF\xBB\xBF{\"#\": \"one\",\n\"z\": 1,\n\n\"#\": \"two\", \"a\": \n2}");
    QVERIFY(json.ok());
    QStringList names;
    for (const auto &[name, node] : json->members)
        names.append(name + QString::number(node.line));
    QCOMPARE(names.join(u' '), QStringLiteral("#1 z2 #4 a5"));
}

void TstJsonReader::ignoresWhatFollows()
{
    QVERIFY(readJson("{} and then some").ok());
    QVERIFY(readJson("  17 {").ok());
}

/// As editors, shells and web pages leave them.
void TstJsonReader::isReadAsPeopleSaveIt_data()
{
    QTest::addColumn<QByteArray>("bytes");
    QTest::addColumn<bool>("guessed");
    const QString text = QStringLiteral("{\"a\": \"B\u00fccher\", \"b\": [1, 2]}");
    const auto encoded = [&text](QStringConverter::Encoding encoding, QStringConverter::Flag flag) {
        return QByteArray(QStringEncoder(encoding, flag)(text));
    };
    const auto row = [](const char *name, const QByteArray &bytes, bool guessed = false) {
        QTest::newRow(name) << bytes << guessed;
    };
    using Flag = QStringConverter::Flag;
    row("UTF-8", text.toUtf8());
    row("a mark in front", encoded(QStringConverter::Utf8, Flag::WriteBom));
    row("UTF-16 of Windows", encoded(QStringConverter::Utf16LE, Flag::WriteBom));
    row("UTF-16 without a mark", encoded(QStringConverter::Utf16LE, Flag::Default));
    row("UTF-16, the other way", encoded(QStringConverter::Utf16BE, Flag::WriteBom));
    row("Windows-1252", text.toLatin1(), true);
    row("a comma at each end",
        "{\"a\": \"B\xc3\xbc"
        "cher\", \"b\": [1, 2,],}");
    row("comments",
        "// one\n{ # two\n\"a\": /* three\n four */ \"B\xc3\xbc"
        "cher\", \"b\": [1, // five\n2]}");
    row("lines of an old Macintosh",
        "{\r\"a\": \"B\xc3\xbc"
        "cher\",\r\"b\": [1, 2]}");
    row("spaces of a web page",
        "{\xc2\xa0\"a\": \"B\xc3\xbc"
        "cher\", \"b\": [1, 2]}");
}

void TstJsonReader::isReadAsPeopleSaveIt()
{
    QFETCH(QByteArray, bytes);
    QFETCH(bool, guessed);
    QString warning;
    const auto json = readJson(bytes, &warning);
    QVERIFY2(json.ok(), json.ok() ? "" : qPrintable(json.error().message));
    QCOMPARE(json->members.size(), 2);
    QCOMPARE(json->members.first().second.text, QStringLiteral("B\u00fccher"));
    QCOMPARE(json->members.last().second.items.size(), 2);
    QCOMPARE(warning,
             guessed ? QStringLiteral("1: is not UTF-8 and was read as Windows-1252; save it as UTF-8") : QString());
}

void TstJsonReader::oneOddByteChangesNothingElse()
{
    QString warning;
    const auto json = readJson("{\n// f\xfcr Bob\n\"a\": \"geheim-\xc3\x9f\"}", &warning);
    QVERIFY(json.ok());
    QCOMPARE(json->members.first().second.text, QStringLiteral("geheim-\u00df"));
    QCOMPARE(warning, QStringLiteral("2: is not UTF-8 and was read as Windows-1252; save it as UTF-8"));
}

void TstJsonReader::errorsNameTheLine_data()
{
    QTest::addColumn<QByteArray>("text");
    QTest::addColumn<QString>("error");
    const auto row = [](const char *name, const char *text, const char *error) {
        QTest::newRow(name) << QByteArray(text) << QString::fromLatin1(error);
    };
    row("empty", "", "1: expected a value, found the end of the file");
    row("bare word", "{\n\"a\": yes}", "2: expected a value, found yes; write true");
    row("a word of Python", "{\"Debug\": True}", "1: expected a value, found True; write true");
    row("any other word", "{\"a\": b}", "1: expected a value, found a word; strings need double quotes");
    row("comma missing", "{\"Debug\": 1\n\"b\": 2}", "2: expected ',' or '}' after the value of \"Debug\", found '\"'");
    row("typographic quote",
        "{\n\xe2\x80\x9c"
        "a\xe2\x80\x9d: 1}",
        "");
    row("comma alone", "{,}", "1: expected a key in double quotes, found ','");
    row("a bare password", "{\"MySQLTopologyPassword\": s3cret}",
        "1: expected a value, found a word; strings need double quotes");
    row("a password with a quote", "{\"MySQLTopologyPassword\": \"a\"s3cret\"}",
        "1: expected ',' or '}' after the value of \"MySQLTopologyPassword\", found something else");
    row("a key without its quote", "{\"Debug: 1\", \"a\": 1}",
        "1: expected ':' after a key that begins with Debug, found ','");
    row("colon missing", "{\"a\" 1}", "1: expected ':' after a key, found something else");
    row("array open", "[1,\n2", "2: expected ',' or ']' in an array, found the end of the file");
    row("string open", "{\"a\": \"x\n\"}", "1: a string does not end on its line; close it with '\"'");
    row("bad escape", "\"C:\\dir\"", "1: a '\\' begins no escape sequence here; write a backslash as '\\\\'");
    row("short escape", "\"\\u12\"", "1: expected four hexadecimal digits after '\\u'");
    row("bad number", "[1-2]", "1: expected a number; anything else needs double quotes");
    row("cut in escape", "\"\\", "1: expected '\"' at the end of a string, found the end of the file");
    QTest::newRow("too deep") << QByteArray(1000, '[') << QStringLiteral("1: values are nested more than 64 deep");
}

void TstJsonReader::errorsNameTheLine()
{
    QFETCH(QByteArray, text);
    QFETCH(QString, error);
    const auto json = readJson(text);
    QVERIFY(!json.ok());
    if (error.isEmpty())
        QVERIFY2(json.error().message.contains(u"a typographic quote"), qPrintable(json.error().message));
    else
        QCOMPARE(json.error().message, error);
}

void TstJsonReader::credentials_data()
{
    QTest::addColumn<QString>("text");
    QTest::addColumn<QString>("found");
    QTest::newRow("plain") << "[client]\nuser=repl\npassword = s3cret \n"
                           << "repl/s3cret";
    QTest::newRow("any case, comments") << "# hello\n[Client]\nUSER = a ; who\nPassword=b # what\n"
                                        << "a/b";
    QTest::newRow("quoted") << "[client]\nuser=\" a;#b \"\npassword=\"q\\\"\\\\\""
                            << " a;#b /q\"\\";
    QTest::newRow("one missing") << "[client]\nuser=a"
                                 << "a/";
    QTest::newRow("other section") << "[client]\nuser=a\n[mysqld]\n"
                                   << "line 3: only section [client] is allowed";
    QTest::newRow("other variable") << "[client]\nhost=a"
                                    << "line 2: only user = … and password = … are allowed";
    QTest::newRow("no section") << "user=a"
                                << "line 1: is outside section [client], which must come first";
    QTest::newRow("on the section's line") << "[client] user = a\npassword = b"
                                           << "a/b";
    QTest::newRow("open section") << "[client\nuser=a"
                                  << "line 1: a section's name does not end; close it with ']'";
    QTest::newRow("typographic quotes")
        << "[client]\nuser=\u201ca\u201d"
        << "\u201ca\u201d/, 2: the value begins with a quote that is taken as a part of it; write '\"'";
    QTest::newRow("open quote") << "[client]\npassword=\"a"
                                << "line 2: a quoted value does not end; close it with '\"'";
}

void TstJsonReader::credentials()
{
    QFETCH(QString, text);
    QFETCH(QString, found);
    const auto read = parseCredentials(text);
    QCOMPARE(read.ok() ? read->user + u'/' + (QStringList{read->password} + read->warnings).join(u", ")
                       : QString(read.error().message),
             found);
}

BATON_TEST(TstJsonReader)
#include "tst_jsonreader.moc"

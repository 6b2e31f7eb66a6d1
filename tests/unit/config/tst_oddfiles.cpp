// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/credentials.h"
#include "tests/support/testmain.h"
#include "tests/unit/config/configfiles.h"

#include <QRandomGenerator>

using namespace baton;
using namespace baton::test;

/// Files that were cut off, mixed up or filled with noise: an answer every time, never a crash.
class TstOddFiles : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void damagedFiles();
    void damagedCredentials();
    void swappedValues();
    void hugeFilesAreRefused();
};

/// A new file for every attempt: truncating an existing one waits for the disk.
static Result<Settings> loaded(const Files &files, int number, const QByteArray &content)
{
    const QByteArray name = QByteArray::number(number) + ".json";
    return loadSettings({files.write(name.constData(), content)}, files.environment);
}

static QByteArray production()
{
    QFile file(QStringLiteral(BATON_TEST_DATA "/../config/production.json"));
    if (!file.open(QIODevice::ReadOnly))
        qFatal("tests/config/production.json cannot be read");
    return file.readAll();
}

static QByteArray damaged(QByteArray text, QRandomGenerator &random)
{
    static constexpr char kOdd[] = "{}[]\",:\\0-9e.\n\x00\xff\xc3(*";
    static const QByteArray odd(kOdd, sizeof kOdd - 1); // whole, with the zero inside
    const int changes = 1 + int(random.bounded(4));
    for (int i = 0; i < changes && !text.isEmpty(); ++i) {
        const qsizetype at = qsizetype(random.bounded(quint32(text.size())));
        switch (random.bounded(4)) {
        case 0: text.truncate(at); break;
        case 1: text.remove(at, qsizetype(random.bounded(20))); break;
        case 2: text.insert(at, odd.at(int(random.bounded(quint32(odd.size()))))); break;
        default: text[at] = odd.at(int(random.bounded(quint32(odd.size()))));
        }
    }
    return text;
}

void TstOddFiles::damagedFiles()
{
    const Files files;
    const QByteArray whole = production();
    QRandomGenerator random(3);
    int good = 0;
    for (int round = 0; round < 500; ++round) {
        const auto settings = loaded(files, round, damaged(whole, random));
        good += settings.ok();
        if (!settings.ok())
            QVERIFY2(settings.error().message.contains(u".json"), qPrintable(settings.error().message));
    }
    QVERIFY(good < 500);
}

void TstOddFiles::damagedCredentials()
{
    QRandomGenerator random(4);
    int good = 0;
    for (int round = 0; round < 2000; ++round) {
        const QByteArray text = damaged("[client]\n# who\nuser = \"ba\\\"ton\"\npassword = secret ; old\n", random);
        const auto credentials = parseCredentials(QString::fromUtf8(text));
        good += credentials.ok();
        if (!credentials.ok())
            QVERIFY2(credentials.error().message.startsWith(u"line "), qPrintable(credentials.error().message));
    }
    QVERIFY(good > 0 && good < 2000);
}

/// Every key with the value of every other one.
void TstOddFiles::swappedValues()
{
    const Files files;
    const QList<QByteArray> values = {"null",   "true", "-1",      "0",    "1e3", "\"\"",          "\"(\"",
                                      "\":0\"", "[]",   "[\"(\"]", "[[]]", "{}",  "{\"(\": \"\"}", "{\"a\": []}"};
    QFile keys(QStringLiteral(BATON_TEST_DATA "/config/keys.tsv"));
    QVERIFY(keys.open(QIODevice::ReadOnly));
    int tried = 0;
    for (const QByteArray &line : keys.readAll().split('\n')) {
        if (line.startsWith('#') || line.isEmpty())
            continue;
        for (const QByteArray &value : values) {
            const auto settings = loaded(files, tried, "{\"" + line.split('\t').first() + "\": " + value + "}");
            if (!settings.ok())
                QVERIFY2(!settings.error().message.isEmpty(), line.constData());
            ++tried;
        }
    }
    QCOMPARE(tried, 190 * int(values.size()));
}

void TstOddFiles::hugeFilesAreRefused()
{
    const Files files;
    const auto refusal = [](const auto &result) { return result.ok() ? QString() : QString(result.error().message); };
    QVERIFY(files.load(QByteArray("{}").leftJustified(1 << 20)).ok());
    const QString huge = files.write("huge", QByteArray("{}").leftJustified((1 << 20) + 1));
    QVERIFY(refusal(loadSettings({huge}, files.environment)).contains(u"limit of 1 MiB"));
    QVERIFY(refusal(readCredentials(huge)).contains(u"limit of 1 MiB"));
    const QByteArray keys = '{' + QByteArray("\"Debugg\": 1,\n").repeated(50'000) + '}';
    QVERIFY(refusal(files.load(keys)).contains(u"limit of 20000 keys"));
    QVERIFY(refusal(files.load("{\"db\": " + keys + '}')).contains(u"limit of 20000 keys"));
    QCOMPARE(refusal(files.load('{' + QByteArray("\"Debug\": yes,\n").repeated(1000) + '}')).count(u'\n'), 100);
}

BATON_TEST(TstOddFiles)
#include "tst_oddfiles.moc"

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/base/time.h"
#include "model/binlog/coordinates.h"
#include "model/gtid/gtidset.h"
#include "model/gtid/mariadbgtid.h"
#include "model/text/quotedtext.h"
#include "model/topology/instancekey.h"
#include "model/topology/serverversion.h"
#include "tests/support/testmain.h"

#include <QRandomGenerator>

using namespace baton;
using namespace Qt::StringLiterals;

/// Seeds of good texts, damaged at random: parsers must refuse, or accept what they can print and read again.
class TstOddTexts : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void damagedTexts()
    {
        const QStringList seeds{u"00000000-0000-0000-0000-00000000000a:1-5:7:tag:2-9,\n"
                                "00000000-0000-0000-0000-00000000000b:1-9223372036854775806"_s,
                                u"0-1-100,1-2-18446744073709551615"_s,
                                u"mysql-bin.000012:345"_s,
                                u"[2001:db8::1]:3307"_s,
                                u"db1.example.com:3306"_s,
                                u"5.5.5-10.11.6-MariaDB-0+deb12u1-log"_s,
                                u"2026-03-04T05:06:07.089Z"_s,
                                u"\"a\\u00e9\\x1b\\U0001f600\\\"\""_s};
        const QString alphabet = u"0123456789abcdefABCDEF-:,.[]\\\"xuU \n%_/\u00e9\u4e16"_s;
        QRandomGenerator random(20260304);
        int accepted = 0;
        for (int round = 0; round < 40'000; ++round) {
            QString text = seeds.at(random.bounded(int(seeds.size())));
            for (int edits = random.bounded(0, 4); edits > 0 && !text.isEmpty(); --edits) {
                const int at = random.bounded(int(text.size()));
                if (random.bounded(2) == 0)
                    text.remove(at, random.bounded(1, 4));
                else
                    text.insert(at, alphabet.at(random.bounded(int(alphabet.size()))));
            }
            accepted += checkPositions(text) + checkNames(text);
            if (QTest::currentTestFailed())
                return;
        }
        QVERIFY2(accepted > 10'000, "the damage leaves too little that parses to prove anything");
    }

private:
    static int checkPositions(const QString &text)
    {
        int accepted = 0;
        if (const auto set = GtidSet::parse(text); set.ok()) {
            verify(GtidSet::parse(set->toString()).value() == *set && set->contains(*set), text);
            ++accepted;
        }
        if (const auto position = MariaDbGtidPosition::parse(text); position.ok()) {
            verify(MariaDbGtidPosition::parse(position->toString()).value() == *position, text);
            ++accepted;
        }
        if (const auto coordinates = Coordinates::parse(text); coordinates.ok()) {
            verify(Coordinates::parse(coordinates->toString()).value() == *coordinates, text);
            ++accepted;
        }
        return accepted;
    }

    static int checkNames(const QString &text)
    {
        int accepted = 0;
        if (const auto key = InstanceKey::parse(text); key.ok()) {
            // An abbreviated IPv6 address with a port is ambiguous as printed; in brackets it is not.
            const QString bracketed = u'[' + key->host + u"]:"_s + QString::number(key->port);
            const bool isAddress = key->host.contains(u':');
            verify(InstanceKey::parse(isAddress ? bracketed : key->toString()).value() == *key, text);
            ++accepted;
        }
        if (const Wall time = fromSqlText(text); time != Wall{}) {
            verify(fromSqlText(toSqlText(time)) == std::chrono::floor<std::chrono::seconds>(time), text);
            ++accepted;
        }
        verify(ServerVersion::parse(text).text() == text, text);
        verify(unquotedAscii(quotedAscii(text)) == text, text);
        verify(unquotedAscii(quotedAscii(unquotedAscii(text))) == unquotedAscii(text), text);
        return accepted;
    }

    static void verify(bool holds, const QString &text) { QVERIFY2(holds, qPrintable(text)); }
};

BATON_TEST(TstOddTexts)
#include "tst_oddtexts.moc"

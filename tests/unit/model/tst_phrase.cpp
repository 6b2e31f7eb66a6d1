// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/base/phrasejson.h"
#include "model/json/jsonwriter.h"
#include "tests/support/testmain.h"

#include <QJsonDocument>
#include <QRandomGenerator>

using namespace baton;
using namespace Qt::StringLiterals;

class TstPhrase : public QObject
{
    Q_OBJECT

    static Phrase anyPhrase(QRandomGenerator &random, int depth)
    {
        static const QStringList texts{u"db1:3306"_s, u"%2 and %1"_s, u"100%"_s, u"<b>&"_s, u"wait"_s, u"主"_s};
        switch (depth == 0 ? 0 : random.bounded(4)) {
        case 0: return texts.at(random.bounded(int(texts.size())));
        case 1: return {u"errant", {anyPhrase(random, depth - 1), anyPhrase(random, depth - 1)}};
        case 2: return Phrase(u"%2 of %1").arg(random.bounded(9), anyPhrase(random, depth - 1));
        default: return anyPhrase(random, depth - 1).then(anyPhrase(random, depth - 1));
        }
    }

private Q_SLOTS:
    void anArgumentIsNeverTakenForAPlaceholder()
    {
        QCOMPARE(Phrase(u"%1 and %2").arg(u"%2"_s).arg(7), u"%2 and 7"_s);
        QCOMPARE(Phrase(u"lag", {u"%2"_s, u"100%"_s}), u"%2 lags by 100% s."_s);
        QVERIFY(Phrase(u"wait"_s).code().isEmpty()); // a host of that name
    }

    void bothWritersKeepTheTextAndTheCodes()
    {
        QRandomGenerator random(115);
        for (int round = 0; round < 500; ++round) {
            const Phrase phrase = anyPhrase(random, 4);
            QJsonObject object;
            insertPhrase(object, u"why"_s, phrase);
            JsonWriter out;
            out.beginObject();
            out.phrase("why", phrase);
            out.endObject();
            QVERIFY(!out.result().contains('<'));
            QCOMPARE(QJsonDocument::fromJson(out.result()).object(), object);
            QCOMPARE(phraseJson(phraseIn(object, u"why"_s)), phraseJson(phrase));
            QCOMPARE(phraseFromJson(phraseJson(phrase)), phrase);
        }
    }

    void aLongListIsJoinedInOrderAndCanBeParsed()
    {
        QStringList names;
        for (int number = 0; number < 5000; ++number)
            names << QString::number(number);
        const Phrase joined = Phrases(names).join(u", ");
        QCOMPARE(joined, names.join(u", "));
        QVERIFY(QJsonDocument::fromJson(QJsonDocument(phraseJson(joined).toObject()).toJson()).isObject());
    }

    void saidHasTheReleasedCodesOrNothing()
    {
        const QJsonArray said = saidJson(Phrase(u"no-raft-quorum", {u"1 of 3"_s}).then({u"check-own-network"}));
        QCOMPARE(QJsonDocument(said).toJson(QJsonDocument::Compact),
                 R"([{"args":["1 of 3"],"code":"no-quorum"},{"args":[],"code":"check-network"}])");
        QVERIFY(saidJson(Phrase(u"no-test").then(u"in other words"_s)).isEmpty());
    }
};

BATON_TEST(TstPhrase)
#include "tst_phrase.moc"

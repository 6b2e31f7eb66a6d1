// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/base/phrasejson.h"

#include "model/base/jsonarray.h"

#include <QHash>
#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

static constexpr QLatin1StringView kPhraseSuffix("Phrase");

static bool needsCode(const Phrase &phrase)
{
    return !phrase.code().isEmpty() && phrase.code() != phrase;
}

QJsonValue phraseJson(const Phrase &phrase)
{
    if (!needsCode(phrase))
        return phrase;
    return QJsonObject{{u"code"_s, phrase.code()}, {u"args"_s, arrayOf(phrase.args(), phraseJson)}};
}

Phrase phraseFromJson(const QJsonValue &json)
{
    if (!json.isObject())
        return json.toString();
    Phrases args;
    for (const QJsonValue arg : json[u"args"].toArray())
        args << phraseFromJson(arg);
    return {json[u"code"].toString(), args};
}

void insertPhrase(QJsonObject &object, const QString &name, const Phrase &phrase)
{
    object.insert(name, phrase);
    if (needsCode(phrase))
        object.insert(name + kPhraseSuffix, phraseJson(phrase));
}

Phrase phraseIn(const QJsonValue &object, const QString &name)
{
    return phraseFromJson(object[name + kPhraseSuffix]).worded(object[name].toString());
}

void insertPhrases(QJsonObject &object, const QString &name, const Phrases &phrases)
{
    object.insert(name, QJsonArray::fromStringList(phrases));
    if (std::ranges::any_of(phrases, needsCode))
        object.insert(name + kPhraseSuffix, arrayOf(phrases, phraseJson));
}

Phrases phrasesIn(const QJsonValue &object, const QString &name)
{
    const QJsonValue coded = object[name + kPhraseSuffix];
    Phrases phrases;
    for (const QJsonValue text : object[name].toArray())
        phrases << phraseFromJson(coded[phrases.size()]).worded(text.toString());
    return phrases;
}

QJsonObject reasonJson(const Phrase &reason)
{
    return {{u"code"_s, reason.code()}, {u"args"_s, QJsonArray::fromStringList(reason.args())}};
}

QJsonArray saidJson(const Phrase &phrase)
{
    // In the table, these released names belong to messages of the assessment.
    static const QHash<QString, QString> released{{u"no-raft-quorum"_s, u"no-quorum"_s},
                                                  {u"check-own-network"_s, u"check-network"_s},
                                                  {u"keep-one-master"_s, u"choose-master"_s}};
    return arrayOf(phrase.namedClauses(), [](const Phrase &clause) {
        return reasonJson({released.value(clause.code(), clause.code()), clause.args()});
    });
}

QJsonValue messageJson(const Phrase &phrase)
{
    if (phrase.code().isEmpty())
        return {};
    Q_ASSERT_X(!patternNamed(phrase.code()).isNull(), "messageJson", qPrintable(phrase.code()));
    QJsonObject json = reasonJson(phrase);
    json.insert(u"said", saidJson(phrase.args().value(0)));
    json.insert(u"text", toSentence(phrase));
    if (std::ranges::any_of(phrase.args(), needsCode))
        json.insert(u"textPhrase", phraseJson(phrase));
    return json;
}

} // namespace baton

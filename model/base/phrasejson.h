// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// api.md describes the members under "Messages".
#pragma once

#include "model/base/phrase.h"

#include <QJsonArray>
#include <QJsonObject>

namespace baton {

/// `{code, args}`, in which each argument is a text or such an object. Only the text, if that needs no code to be translated.
QJsonValue phraseJson(const Phrase &phrase);
Phrase phraseFromJson(const QJsonValue &json);

/// Sets the member `name` to the text, and `namePhrase` to phraseJson() if that says more.
void insertPhrase(QJsonObject &object, const QString &name, const Phrase &phrase);
Phrase phraseIn(const QJsonValue &object, const QString &name);
/// The same for a list.
void insertPhrases(QJsonObject &object, const QString &name, const Phrases &phrases);
Phrases phrasesIn(const QJsonValue &object, const QString &name);

/// `{code, args}` with English arguments.
QJsonObject reasonJson(const Phrase &reason);
/// Those of namedClauses().
QJsonArray saidJson(const Phrase &phrase);
/// A sentence of an assessment, a preview or a drain. Null without a code.
QJsonValue messageJson(const Phrase &phrase);

} // namespace baton

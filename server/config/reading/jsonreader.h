// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

#include <QList>
#include <QPair>
#include <QString>

namespace baton {

/// A JSON value that remembers its line. Unlike QJsonDocument: members keep their order, repeated names stay, and text
/// after the first value is ignored, as upstream reads its files.
struct JsonNode {
    enum class Kind { Null, Bool, Number, String, Array, Object };
    Kind kind = Kind::Null;
    bool boolean = false;
    QString text;                            ///< a string's value, or a number as written
    QList<JsonNode> items;                   ///< of an array
    QList<QPair<QString, JsonNode>> members; ///< of an object, in order
    int line = 1;

    /// The value as a person would find it in the file, shortened: `"yes"`, `12`, `an array`.
    QString shown() const;
};

/// What is wrong with one member of a file.
struct JsonMistake {
    QString key; ///< empty where the key itself cannot be read
    Error error; ///< as readJson() gives it
};

/// The first JSON value of `bytes`, in which comments and a comma after the last member are allowed. InvalidArgument in the form
/// `LINE: expected …, found …`; never nested deeper than 64. `warning`: told what TextFile warns of. With `mistakes` the first
/// one does not end it: reading goes on at the next line that begins with a known key, and what lies between is left out.
Result<JsonNode> readJson(const QByteArray &bytes, QString *warning = nullptr, QList<JsonMistake> *mistakes = nullptr);

} // namespace baton

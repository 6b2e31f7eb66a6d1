// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instancekey.h"

#include <QStringList>

class QJsonArray;

namespace baton {

class JsonWriter;

/// Worst first.
enum class CheckSeverity { Critical, Warning, Info };
QString toString(CheckSeverity severity);

/// The rule name of a result that says what could not be checked.
inline constexpr QStringView kUnknownRule = u"unknown";

/// One result of the doctor.
struct Check {
    QString rule;
    CheckSeverity severity = CheckSeverity::Warning;
    QList<InstanceKey> servers;
    Phrase consequence;
    Phrase remedy; ///< for each of the servers: SQL, `my.cnf: …`, a command, or a sentence
    friend bool operator==(const Check &, const Check &) = default;
};

/// Three indented lines for each result.
QStringList checkLines(const QList<Check> &checks);
void writeChecks(JsonWriter &out, const QList<Check> &checks);
QList<Check> readChecks(const QJsonArray &array);

} // namespace baton

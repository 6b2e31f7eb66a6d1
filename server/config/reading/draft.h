// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/config/settings.h"

#include <QHash>
#include <QSet>

namespace baton {

struct JsonNode;

/// Settings while they are being read: where each key was last set, and everything that is wrong, so that all of it is reported at
/// once.
struct Draft {
    struct Origin {
        QString place;    ///< `FILE:LINE`, or the name of a variable
        QString spelling; ///< as written, `db.host` for the short form
    };
    Settings settings;
    QHash<QString, Origin> origin; ///< by canonical key
    QString lastFile;
    QStringList problems;      ///< sentences; not empty: nothing may start
    QStringList mistakes;      ///< sentences; see mistake()
    bool isIncomplete = false; ///< a file could not be read: what is missing proves nothing
    QSet<QString> wrong;       ///< keys that have a problem
    QSet<QString> without;     ///< those whose values were left out; what follows from that is not reported
    QSet<QString> verbatim;    ///< keys from variables; `${NAME}` in them is part of the password

    /// `FILE:LINE: KEY: text`.
    QString sentence(const QString &key, const QString &text) const;
    void problem(const QString &key, const QString &text);
    /// A value that cannot be: a problem where it would be used, and a warning where it is not.
    void wrongValue(const QString &key, const QString &text);
    void warn(const QString &key, const QString &text) { settings.warnings.append(sentence(key, text)); }
    /// A value that cannot do what was meant, but with which released versions start: an error of `config --check`, else a warning.
    void mistake(const QString &key, const QString &text)
    {
        warn(key, text);
        mistakes << settings.warnings.last();
    }
    /// All problems, one per line; success when there is none.
    Status verdict() const;
};

/// Everything that is wrong with the files, and the settings as far as they can be told; see loadSettings().
Draft readSettings(const QStringList &files, const QProcessEnvironment &environment, const QString &extraFile = {});
/// Reads one file into the draft (JSON and short form).
void readFile(Draft &draft, const QString &file);
/// Sets one key of a file, or of the variable named in `lastFile`.
void setKey(Draft &draft, const QString &key, const JsonNode &node);
/// What runs after reading: credentials, environment, old names of keys, and keys that depend on others.
void adjust(Draft &draft, const QProcessEnvironment &environment);
/// Setting any of these keys selects the MySQL backend, unless BackendDB is set.
QStringList mySqlBackendKeys();
/// Checks keys that need others: files that TLS needs (for the listener see listenercheck.h), users that authentication needs.
void checkCompany(Draft &draft);
/// Fills settings.policy from values that were checked.
void fillPolicy(Settings &settings);

} // namespace baton

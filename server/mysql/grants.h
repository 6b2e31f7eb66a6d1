// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "server/mysql/dialect.h"

#include <QList>
#include <QString>
#include <QStringList>

namespace baton {

enum class RightUse {
    Usual,
    Failover, ///< no replica can be promoted without it
    Choice,   ///< Baton works without it; printed as a comment
};

/// One right Baton's own account needs, and what for.
struct GrantRow {
    const char *privilege; ///< as written after GRANT
    const char *object;    ///< as written after ON
    const char *why;       ///< one line for a person
    RightUse use = RightUse::Usual;
};

/// A family of servers that needs the same rights.
struct GrantList {
    const char *flavor;   ///< the name printed in help: `mariadb`, `mysql97`…
    const char *title;    ///< `MariaDB 10.5 and later`
    const char *synonyms; ///< further names, separated by blanks; dots, case and a third number do not count
    QList<GrantRow> rows;
};

/// Every list, in the order help shows them.
const QList<GrantList> &grantLists();

/// The rights that a server of this kind knows.
const QList<GrantRow> &grantRows(RightsFamily family);

/// The names accepted by grantText(), without synonyms.
QStringList grantFlavors();

/// SQL that can be run as it is: comments with the reasons, a statement that creates the account `user`@`host` with `password`
/// (most servers keep one that exists as it is), and one GRANT per right. NotFound names the flavours there are.
Result<QString> grantText(const QString &flavor, const QString &user, const QString &host, const QString &password);

} // namespace baton

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/sql/database.h"

#include <QList>

namespace baton {

/// One attribute of a host, or of the whole installation (kEverywhere).
struct HostAttribute {
    QString host;
    QString name;
    QString value;
    Wall submittedAt;
    Wall expiresAt; ///< Wall{}: never
    friend bool operator==(const HostAttribute &, const HostAttribute &) = default;
};

/// `host_attributes`. Any thread. Writing goes through DecisionLog.
class AttributeTable
{
public:
    static constexpr QStringView kEverywhere = u"*"; ///< upstream's host for general attributes
    explicit AttributeTable(Database &database) : m_database(database) {}
    Result<std::optional<QString>> value(const QString &host, const QString &name);
    /// Every attribute with this name, by host.
    Result<QList<HostAttribute>> named(const QString &name);

private:
    Database &m_database;
};

} // namespace baton

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/json/wire.h"
#include "model/topology/fleet.h"

#include <QJsonObject>

namespace baton {

/// The Instance of the wire: 87 fields in upstream's order, legacy duplicates included. GTID texts are
/// those of MySQL's family; on MariaDB they are empty, as upstream has them.
void write(JsonWriter &out, const Server &server, const WireContext &context);
QByteArray toJson(const Server &server, const WireContext &context);

/// The server as far as the wire tells it, known as from a store (`Contact::Never`, wall times only); what the wire
/// does not tell is empty. InvalidArgument when there is no usable key.
Result<Server> serverFromJson(const QJsonObject &json);

} // namespace baton

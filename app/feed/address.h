// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

#include <QStringList>
#include <QUrl>

namespace baton {

/// Where a service's feed is, from what a person types: `host`, `host:port`, `[v6]:port`, `http(s)://host:port/prefix`,
/// also the address of a page of the service's. The port is 3000 unless said. InvalidArgument says what is wrong.
Result<QUrl> feedUrl(const QString &typed);

/// Where an operation of the service that has this feed is. `path` is what follows `/api/`, one text for each part.
QUrl apiUrl(const QUrl &feed, const QStringList &path);

} // namespace baton

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/config/settings.h"
#include "server/publishing/haproxytraffic.h"

#include <QJsonObject>

namespace baton {

/// The text with only the characters that HAProxy allows in a name.
QString haProxyName(QString text);

/// The listeners of those proxies of a cluster that respond. Blocks.
QList<HaProxyListener> haProxyListenersOf(const QString &alias, const Settings &settings);

/// The settings with sections and ports for that cluster. A section that has no port in the settings keeps the one that `listeners` show.
/// Fails rather than guess the port of a section that is configured already, in this cluster or in another of the same proxy.
Result<Settings> withHaProxyRoute(Settings settings, const QString &alias, const QList<HaProxyListener> &listeners);

/// Baton's keys for HAProxy.
QJsonObject haProxyKeys(const Settings &settings);

} // namespace baton

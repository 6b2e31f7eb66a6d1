// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/config/checks/listenercheck.h"
#include "server/core/servertls.h"

namespace baton {

/// How TLS is spoken to watched servers, where it is.
ServerTls topologyTls(const Settings &settings);
/// How TLS is spoken to the backend, where it is.
ServerTls backendTls(const Settings &settings);

/// Reads the certificates and keys that are shown to servers and the authorities that theirs are checked against. What is wrong
/// with them is a problem where TLS is always spoken, and a warning where it is spoken to some servers only.
ListenerCheck checkServerTls(const Settings &settings, const QDateTime &now);
/// All certificates of a service: these, and the listener's where it `listens`.
ListenerCheck checkCertificates(const Settings &settings, bool listens, const QDateTime &now);

} // namespace baton

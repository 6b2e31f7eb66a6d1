// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/clienttrouble.h"
#include "model/base/result.h"
#include "model/topology/instancekey.h"

namespace baton {

/// The trouble of this machine that made a connection fail, by the connector's number and text. Where these may mean a missing route as
/// well as a missing host, the system is asked for the route (nothing is sent).
ClientTrouble localFaultOf(int number, const QString &said, const InstanceKey &server);

/// The trouble with its limit and what to do about it. It concerns every server, and so names none.
Error localFaultError(ClientTrouble trouble, int number, const QString &said);

/// Whether a failure says nothing about the server: it is this machine's, or that of a file Baton is configured with.
bool isLocalFault(const Error &error);

} // namespace baton

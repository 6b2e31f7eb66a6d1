// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "model/topology/observation.h"

namespace baton {

inline constexpr int kAccessDenied = 1045;

/// True for client errors that mean the connection is gone or never came to be (2002, 2003, 2005, 2006, 2012, 2013, 2026,
/// 2055, 5013, 5014), and for what servers say when they end one (1927, 4031): it must be closed and opened anew.
bool isConnectionError(int number);
/// True when the server answered and thereby proved that it lives: every server error, too many connections (1040) and
/// access denied (1045) among them. False for client errors, for what ended a connection, and for 1053, which a server says while it
/// goes down.
bool isProofOfLife(int number);
/// True when a statement was refused for want of a privilege or because this server does not have it: it can be left out
/// next time.
bool isRefusal(int number);
ErrorCode errorCodeOf(int number);
/// What a failed attempt says about the server.
Contact contactOf(const Error &error);

} // namespace baton

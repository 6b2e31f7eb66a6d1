// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "server/api/edge/http.h"

namespace baton {

/// On a request: another node has passed it on. On an answer: this node does not lead, and has not begun the request.
inline const QByteArray kForwardedField = "x-baton-forwarded";

/// The request as it is sent to the leader at `authority`. In HTTP/1.0, so that the answer is not chunked and ends with the connection.
QByteArray forwardedRequest(const HttpRequest &request, const QByteArray &authority);
/// The whole answer of the leader; Unreachable for one that was cut short, or is no HTTP.
Result<HttpReply> forwardedReply(const QByteArray &bytes);

/// The address that a request came from, for the record: `10.0.0.7`, or `10.0.0.7 via 10.0.0.2` when that peer says that it has
/// forwarded it. Empty on a Unix socket.
QString originOf(const HttpRequest &request);

} // namespace baton

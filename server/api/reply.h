// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "server/api/edge/http.h"

#include <QByteArray>
#include <QString>

namespace baton {

/// 200 with JSON as it is.
HttpReply jsonReply(QByteArray json, int status = 200);
/// 200 with APIResponse `OK`; `details` is JSON; empty for null.
HttpReply okReply(const QString &message, const QByteArray &details = {}, const Phrase &reason = {});
/// The answer with a field `Warning`, for a request that was carried out but may not be what was meant; an empty `warning` changes
/// nothing.
HttpReply warned(HttpReply reply, const QString &warning);
/// APIResponse `ERROR`; upstream's status for every error is 500.
HttpReply errorReply(const QString &message, int status = 500, const QByteArray &details = {});
HttpReply errorReply(const Error &error);
/// Plain text, as for unknown paths.
HttpReply textReply(int status, const QByteArray &text);

} // namespace baton

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"
#include "server/client/clientarguments.h"

#include <QSslConfiguration>

namespace baton {

/// The authorities that the client trusts and the certificate that it shows, from the files that the arguments name. The error
/// names variable and file. Unusable files are no error if all endpoints are plain HTTP.
Result<QSslConfiguration> readClientTls(const ClientArguments &arguments);

} // namespace baton

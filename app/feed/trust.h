// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

#include <QProcessEnvironment>
#include <QSslConfiguration>

namespace baton {

/// How the console meets services on https: trusts the system's authorities and those in BATON_CONSOLE_SSL_CA_FILE (else
/// SSL_CERT_FILE), and shows BATON_CONSOLE_SSL_CERT_FILE with the key in BATON_CONSOLE_SSL_PRIVATE_KEY_FILE. The error names
/// variable and file.
Result<QSslConfiguration> trustOf(const QProcessEnvironment &environment);

} // namespace baton

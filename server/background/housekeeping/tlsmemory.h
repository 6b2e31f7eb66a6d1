// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/tlsrequirements.h"
#include "server/store/tables/tlstable.h"
#include "server/store/writebehind.h"

namespace baton {

/// Tells `book` which servers needed TLS when the service ended, and stores what it learns from now on. The thread that
/// learns it does not wait for the store; what cannot be stored is learned again. All outlive the book's listener.
Status rememberTls(TlsRequirements &book, TlsTable &table, WriteBehind &store);

} // namespace baton

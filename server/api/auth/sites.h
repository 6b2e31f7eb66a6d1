// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/api/edge/requesthead.h"

#include <QStringList>

namespace baton {

/// Whether a page of another site sent the request: the browser says so (Sec-Fetch-Site), or else its Origin or Referer is not our
/// Host. For a picture fetched over plain HTTP there is only the Referer; when the page hides that too, the request looks like an
/// address typed by hand.
bool isCrossSite(const RequestHead &head);

/// Whether a browser sent the request under a name that is not this service's. The owner of such a name may point it here (DNS
/// rebinding), and the browser then takes the owner's page for one of this site. `names`: this machine's; addresses and `localhost`
/// always belong to it. Programs other than browsers may use any name.
bool isUnderForeignName(const RequestHead &head, const QStringList &names);

} // namespace baton

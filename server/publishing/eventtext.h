// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QJsonObject>

namespace baton {

/// One line for a person about a webhook event: what happened, what was lost, and what to do. It does not name the cluster.
QString eventText(const QString &type, const QJsonObject &data);

/// That line for a `recovery.ended`, without the command at its end.
QString recoveryEndText(const QJsonObject &data);
/// The command that shows the problems of the event's cluster.
QString explainCommand(const QJsonObject &data);

/// The path of the web page's view for the event, percent-encoded.
QString eventPath(const QJsonObject &data);

/// Where the packages install the runbook for an alert.
QString runbookOf(const QString &type, const QJsonObject &data);

} // namespace baton

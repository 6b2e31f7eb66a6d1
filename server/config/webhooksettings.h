// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/config/reading/draft.h"

#include <QUrl>

namespace baton {

enum class WebhookFormat { Baton, Slack, PagerDuty, Alertmanager, DingTalk, WeCom, Feishu };

/// Whether the format keeps alerts open until they are resolved. Such a webhook gets only `alert.*` events.
bool isPager(WebhookFormat format);

/// An entry of WebhookURLs or Webhooks.
struct WebhookSettings {
    QString name; ///< empty if none was given
    QUrl url;
    WebhookFormat format = WebhookFormat::Baton;
    QString secret;       ///< the signing key; for PagerDuty the integration key
    QStringList events;   ///< event types, with `*` as a wildcard
    QStringList clusters; ///< aliases or names, likewise; empty for all
    QMap<QString, QString> headers;
    QUrl proxy; ///< empty for a direct connection

    /// `cluster` is empty for an event about Baton itself.
    bool accepts(const QString &type, const QString &cluster) const;
};

/// Those of WebhookURLs, then those of Webhooks.
QList<WebhookSettings> webhookSettings(const Settings &settings);

/// Replaces each `${VARIABLE}` in Webhooks, and reports what is wrong with it and with WebPageURL.
void checkWebhooks(Draft &draft, const QProcessEnvironment &environment);

/// Where a browser reaches the service, with URLPrefix and without a final slash; empty if it listens only on a socket file.
QString webPageUrl(const Settings &settings, const QString &hostName);

} // namespace baton

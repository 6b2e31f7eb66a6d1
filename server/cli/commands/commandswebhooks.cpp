// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/commands/command.h"
#include "server/config/settings.h"
#include "server/core/clock.h"
#include "server/publishing/destinations.h"

#include <QSysInfo>
#include <QUuid>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

QJsonObject testEvent(Wall now)
{
    return {{u"id"_s, QUuid::createUuid().toString(QUuid::WithoutBraces)},
            {u"sequence"_s, QJsonValue()},
            {u"type"_s, u"alert.test"_s},
            {u"timestamp"_s, toIsoText(now)},
            {u"node"_s, QSysInfo::machineHostName()},
            {u"data"_s,
             QJsonObject{{u"status"_s, u"firing"_s},
                         {u"since"_s, toIsoText(now)},
                         {u"severity"_s, u"info"_s},
                         {u"title"_s, u"test"_s},
                         {u"summary"_s, u"This is a test message. No action is needed."_s}}}};
}

Result<int> testWebhooks(const AloneContext &context)
{
    const SystemClock clock;
    if (context.settings.policy.noop)
        return Error{ErrorCode::InvalidArgument, u"-noop sends nothing; leave it out to send a test message"_s};
    QList<WebhookSpec> webhooks = webhooksOf(context.settings, clock);
    const QString &pattern = context.arguments.pattern;
    const QStringList &skipped = context.settings.unusedWebhooks;
    for (const QString &warning : skipped)
        context.out << warning << Qt::endl;
    if (webhooks.isEmpty())
        return Error{ErrorCode::NotFound, u"No webhook can be used: set Webhooks or WebhookURLs"_s};
    webhooks.removeIf([&pattern](const WebhookSpec &webhook) { return !webhook.name.contains(pattern); });
    if (webhooks.isEmpty())
        return Error{ErrorCode::NotFound, u"No webhook has \"%1\" in its name or host"_s.arg(pattern)};
    int exitCode = skipped.isEmpty() || !pattern.isEmpty() ? 0 : 1;
    for (const WebhookSpec &webhook : std::as_const(webhooks)) {
        const Result<WebhookResponse> response = webhook.open({})(testEvent(clock.wall()));
        const bool isAccepted = response && response->isAccepted();
        context.out << webhook.name << u": "_s << (isAccepted ? u"accepted"_s : u"FAILED: "_s + failureText(response))
                    << Qt::endl;
        exitCode = isAccepted ? exitCode : 1;
    }
    return exitCode;
}

} // namespace

QList<CommandFunction> webhookCommands()
{
    return {{"test-webhooks", testWebhooks}};
}

} // namespace baton

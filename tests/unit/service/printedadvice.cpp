// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/service/printedadvice.h"
#include "model/api/commandspec.h"
#include "server/cli/arguments/arguments.h"
#include "server/client/clientarguments.h"
#include "server/client/clientcommands.h"
#include "server/client/clientwords.h"
#include <QProcess>

namespace baton::test {

using namespace Qt::StringLiterals;

Result<ChangeOrder> parsePrinted(const AdvisedCommand &command)
{
    QStringList words = QProcess::splitCommand(shellLine(command).replace(u'\'', u'"'));
    const auto keyOf = [](const QString &name) { return InstanceKey::parse(name).valueOr({}); };
    const Error unknown{ErrorCode::NotFound, u"no such command: "_s + shellLine(command)};
    words.removeFirst();
    const std::optional<ClientWords> client = asClientWords(words);
    if (!client) {
        BATON_TRY(given, parseArguments(words));
        const CommandSpec *verb = findVerb(given.positional.value(0));
        if (!verb)
            return unknown;
        return ChangeOrder{QString::fromLatin1(verb->word.command), keyOf(given.positional.value(1)),
                           keyOf(given.destination)};
    }
    BATON_TRY(given, parseClientArguments(client->words, {}));
    const CommandSpec *spec = findClientCommand(given.command);
    if (!spec)
        return unknown;
    return ChangeOrder{QString::fromLatin1(spec->name), keyOf(given.instance + given.alias), keyOf(given.destination)};
}

QString runPrinted(MemoryService &service, const AdvisedCommand &command)
{
    const Result<ChangeOrder> order = parsePrinted(command);
    if (!order)
        return order.error().message;
    if (order->command != u"end-downtime")
        return service.make(order->command, order->server.host, order->destination.host);
    const auto ended = service.real.marking.endDowntime(u"dba"_s, order->server);
    return ended ? QString() : QString(ended.error().message);
}

} // namespace baton::test

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/commands/climarks.h"
#include "server/cli/output/jsonoutput.h"
#include "server/config/settings.h"
#include "server/discovery/names/namelookup.h"
#include "server/store/tables/nametable.h"

#include <QNetworkProxy>
#include <QTcpSocket>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

Status resolve(const CommandContext &context)
{
    // As it was typed: what is asked of the resolver must not be guessed.
    if (!context.instance)
        return Error{ErrorCode::InvalidArgument, u"resolve needs -i: the name to resolve"_s};
    BATON_TRY(key, InstanceKey::parse(*context.instance, int(context.settings.defaultInstancePort)));
    QTcpSocket socket;
    socket.setProxy(QNetworkProxy::NoProxy); // whether this machine reaches the server, not a proxy
    socket.connectToHost(key.host, quint16(key.port));
    if (!socket.waitForConnected(int(std::max<qint64>(1, context.settings.mySqlConnectTimeoutSeconds)) * 1000)) {
        return Error{ErrorCode::Unreachable, u"Cannot connect to %1: %2"_s.arg(key.toString(), socket.errorString())};
    }
    BATON_TRY(name, lookUpName(LookupMethod::Cname, key.host));
    print(context, InstanceKey{name, key.port});
    return Done{};
}

Status resetCache(const CommandContext &context)
{
    BATON_CHECK(NameTable(context.database).clearResolves());
    context.out << u"hostname resolve cache cleared\n"_s;
    return Done{};
}

Status showResolves(const CommandContext &context)
{
    BATON_TRY(names, NameTable(context.database).resolves());
    if (context.json) {
        const std::chrono::minutes expiry(std::max<qint64>(1, context.settings.expiryHostnameResolvesMinutes));
        JsonWriter out;
        out.beginObject();
        for (const ResolvedName &name : names)
            writeCachedName(out, name.host, name.resolved, name.at + expiry);
        out.endObject();
        return printJson(context, out.take());
    }
    for (const ResolvedName &name : names)
        context.out << name.host << u' ' << name.resolved << u'\n';
    return Done{};
}

Status showVirtualNames(const CommandContext &context)
{
    BATON_TRY(names, NameTable(context.database).virtualNames());
    if (context.json) {
        JsonWriter out;
        out.beginObject();
        for (const VirtualName &name : names) {
            out.anyName(name.host);
            out.text(name.virtualName);
        }
        out.endObject();
        return printJson(context, out.take());
    }
    for (const VirtualName &name : names)
        context.out << name.host << u' ' << name.virtualName << u'\n';
    return Done{};
}

Status decideName(const CommandContext &context, const QString &virtualName)
{
    BATON_TRY(key, exactKey(context));
    BATON_CHECK(CliMarks(context)->setVirtualName(context.originator, key, virtualName));
    print(context, key);
    return Done{};
}

Status registerName(const CommandContext &context)
{
    return decideName(context, context.arguments.hostname);
}

Status deregisterName(const CommandContext &context)
{
    return decideName(context, {});
}

} // namespace

QList<CommandFunction> nameCommands()
{
    return {
        {"register-hostname-unresolve", registerName},
        {"deregister-hostname-unresolve", deregisterName},
        {"resolve", resolve},
        {"reset-hostname-resolve-cache", resetCache},
        {"show-resolve-hosts", showResolves},
        {"show-unresolve-hosts", showVirtualNames},
    };
}

} // namespace baton

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/output/jsonoutput.h"

#include "server/cli/arguments/checkflags.h"
#include "server/config/settings.h"

#include <QSysInfo>

namespace baton {

using namespace Qt::StringLiterals;

bool hasJsonOutput(const CommandSpec &spec, const Arguments &arguments)
{
    if (looksAt(spec, u"dry-run"_s))
        return arguments.dryRun;
    return spec.effect == CommandSpec::Effect::Reads;
}

Error noJsonOutput(const QString &command)
{
    return {ErrorCode::InvalidArgument,
            u"%1 has no JSON output: leave out -output, which is for lists, reports and -dry-run"_s.arg(command)};
}

WireContext wireContext(const CommandContext &context)
{
    WireContext wire;
    wire.policy = context.settings.policy;
    wire.now = context.stored.now;
    wire.wall = context.stored.wallNow;
    wire.timeForm = context.settings.usesSqlite() ? TimeForm::Sqlite : TimeForm::MySql;
    wire.nodeHost = QSysInfo::machineHostName();
    return wire;
}

Status printJson(const CommandContext &context, QByteArray json)
{
    *context.json = std::move(json);
    return Done{};
}

Status printString(const CommandContext &context, const QString &text)
{
    if (context.json)
        return printJson(context, toJson(text));
    context.out << text << u'\n';
    return Done{};
}

Status printStrings(const CommandContext &context, const QStringList &texts)
{
    if (context.json)
        return printJson(context, jsonList(texts, [](JsonWriter &out, const QString &text) { out.text(text); }));
    for (const QString &text : texts)
        context.out << text << u'\n';
    return Done{};
}

Status printIf(const CommandContext &context, bool holds, const InstanceKey &key)
{
    if (context.json)
        return printJson(context, holds ? "true" : "false");
    if (holds)
        print(context, key);
    return Done{};
}

} // namespace baton

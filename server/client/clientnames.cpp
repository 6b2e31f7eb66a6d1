// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/text/nearestword.h"
#include "server/client/clientcommands.h"

namespace baton {

using namespace Qt::StringLiterals;

const CommandSpec *findClientCommand(const QString &name)
{
    for (const CommandSpec &spec : commandSpecs()) {
        if (spec.isRemote() && name == QLatin1StringView(spec.name))
            return &spec;
    }
    return nullptr;
}

QString clientCommandName(const QString &typed)
{
    QString name = typed;
    if (const qsizetype old = name.indexOf(u"slave"); old >= 0)
        name.replace(old, 5, u"replica"_s); // once, as upstream's client does
    if (findClientCommand(name))
        return name;
    for (const QString &spelling : {typed, name}) {
        if (const CommandSpec *spec = findCommand(spelling))
            return QString::fromLatin1(spec->name);
    }
    return typed;
}

Error unknownCommand(const QString &name)
{
    if (name.isEmpty())
        return {ErrorCode::InvalidArgument, u"-c is missing: the command"_s};
    if (const QString hint = commandHint(name); !hint.isEmpty())
        return {ErrorCode::NotFound, u"Unknown command: \"%1\". %2"_s.arg(name, hint)};
    if (findCommand(name)) {
        return {ErrorCode::NotFound,
                u"%1 is not to be had over HTTP, but on the backend: baton -config FILE -c %1"_s.arg(name)};
    }
    QStringList names;
    for (const CommandSpec &spec : commandSpecs()) {
        if (spec.isLocal() || spec.isRemote())
            names += spec.names();
    }
    return {ErrorCode::NotFound, u"Unknown command: \"%1\"%2 (-h lists all)"_s.arg(name, didYouMean(name, names))};
}

} // namespace baton

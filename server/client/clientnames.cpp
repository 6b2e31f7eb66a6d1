// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/text/nearestword.h"
#include "server/client/clientcommands.h"

#include <QMap>

namespace baton {

using namespace Qt::StringLiterals;

/// Other names, as `baton -c` has them, and what they stand for.
static const QMap<QString, QString> &synonyms()
{
    static const QMap<QString, QString> names{{u"relocate-below"_s, u"relocate"_s},
                                              {u"move"_s, u"relocate"_s},
                                              {u"enslave-siblings"_s, u"take-siblings"_s},
                                              {u"enslave-master"_s, u"take-master"_s},
                                              {u"cancel-job"_s, u"abort-job"_s},
                                              {u"multi-match"_s, u"match-replicas"_s},
                                              {u"multi-match-replicas"_s, u"match-replicas"_s}};
    return names;
}

const QStringList &backendCommands()
{
    static const QStringList names{u"access-token"_s,
                                   u"active-nodes"_s,
                                   u"cluster-pool-instances"_s,
                                   u"continuous"_s,
                                   u"correlate-binlog-pos"_s,
                                   u"correlate-relaylog-pos"_s,
                                   u"custom-command"_s,
                                   u"dump-config"_s,
                                   u"find-binlog-entry"_s,
                                   u"get-candidate-replica"_s,
                                   u"get-cluster-heuristic-lag"_s,
                                   u"internal-suggest-promoted-replacement"_s,
                                   u"last-executed-relay-entry"_s,
                                   u"master-pos-wait"_s,
                                   u"raft-force-new-group"_s,
                                   u"redeploy-internal-db"_s,
                                   u"rematch"_s,
                                   u"set-heuristic-domain-instance"_s,
                                   u"show-resolve-hosts"_s,
                                   u"show-unresolve-hosts"_s,
                                   u"test-webhooks"_s,
                                   u"which-cluster-gh-ost-replicas"_s,
                                   u"which-heuristic-domain-instance"_s};
    return names;
}

QString clientCommandName(const QString &typed)
{
    QString name = typed;
    if (const qsizetype old = name.indexOf(u"slave"); old >= 0)
        name.replace(old, 5, u"replica"_s); // once, as upstream's client does
    for (const QString &spelling : {typed, name}) {
        if (const auto meant = synonyms().constFind(spelling); meant != synonyms().cend())
            return *meant;
    }
    return findClientCommand(name) || backendCommands().contains(name) ? name : typed;
}

Error unknownCommand(const QString &name)
{
    if (name.isEmpty())
        return {ErrorCode::InvalidArgument, u"-c is missing: the command"_s};
    if (backendCommands().contains(name)) {
        return {ErrorCode::NotFound,
                u"%1 is not to be had over HTTP, but on the backend: baton -config FILE -c %1"_s.arg(name)};
    }
    QStringList names = backendCommands() + synonyms().keys();
    for (const ClientCommand &command : clientCommands())
        names << QString::fromLatin1(command.name);
    return {ErrorCode::NotFound, u"Unknown command: \"%1\"%2 (-h lists all)"_s.arg(name, didYouMean(name, names))};
}

} // namespace baton

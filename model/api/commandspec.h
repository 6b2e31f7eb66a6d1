// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/api/operation.h"

#include <QByteArray>
#include <QStringList>

namespace baton {

/// The one description of a command. Its endpoints, its help, the flags that it takes and what the client requests and prints
/// all come from it. The rows are in commandrows.cpp; those of planned changes are made from changecommands.cpp.
struct CommandSpec {
    enum class Effect {
        Reads,     ///< and therefore takes `-output json`
        Writes,    ///< without a plan, it refuses `-noop`
        Acts,      ///< prints no JSON, and obeys `-noop` by itself
        StartsJob, ///< with `-dry-run`, it prints the job's tasks
    };

    /// How `baton -c` runs the command. Its function in server/cli is bound to its name.
    enum class Runs {
        Never,       ///< only the client has the command
        Once,        ///< whatever `-i` says
        PerInstance, ///< once for each instance of `-i`
        Alone,       ///< without opening the backend
        InService,   ///< as the client, because only a running service can do it
    };

    /// What the client prints of a response. This also decides the form of its JSON: see printerOf() in server/client.
    enum class Print {
        NotOffered, ///< the command needs the backend
        Nothing,
        Response, ///< the whole response of the path `-P`
        Endpoint, ///< the URL that the client would use; it sends no request
        Json,
        Text,        ///< a string or a number
        TextIfAny,   ///< a string or a server's name, or nothing if the response is empty
        Lines,       ///< a list of strings
        TextMember,  ///< the member `text`
        TextMembers, ///< the member `text` of each entry
        Readiness,   ///< the same, with exit code 1 if a cluster is not ready
        JobLines,    ///< the member `line` of a job, or of each job
        JobProgress, ///< a job's tasks, and then its progress until it no longer runs
        GivenKey,    ///< the server of `-i`
        Key,         ///< host:port of an instance or a key
        Keys,
        MatchingKeys, ///< those that `-pattern` matches
        BrokenKeys,
        RunningKeys,
        LostKeys,
        MasterKey,
        KeyIfRunning,
        KeyIfStopped,
        BelowMaster, ///< `replica<master`
        Successor,   ///< the server that a recovery promoted
        StatusLine,  ///< what a drawn topology shows after the name of `-i`
        Errant,
        ClusterName,
        ClusterAlias,
        ClusterDomain,
        ClusterNames,
        ClusterAliases,
        DominantDataCenter,
        PromotionRules,
        KeyValues,
        Happenings,
        Analysis,
        RaftLeaderHost,
    };

    /// The command as `baton -c` has it.
    struct Local {
        Runs runs = Runs::Never;
        const char *flags = "";    ///< that it looks at, separated by spaces
        bool alsoWithRaft = false; ///< runs without `-ignore-raft-setup`, because the nodes' backends stay alike
    };

    /// The command as orchestrator-client and `baton --api` have it.
    struct Remote {
        /// Below /api. `{i}` and `{d}` are instances as host/port; `{c}` is a cluster: -a, else -i as typed; `{D}` is -d as
        /// host:port, `{p}` -pattern, `{k}` -session, `{J}` -job, `{T}` -at, `{W}` -window, `{B}` -switch-back, `{X}` -except, `{V}` -expect-version, `{U}` -duration
        /// without its default; any other letter is that flag's value. With `?` the value may be empty; its slash, or its name in
        /// a query, is then left out too. Of several paths, separated by `|`, the first one whose values are all given is used,
        /// else the last. What follows `#` is needed for printing, and not sent.
        QByteArray request = {};
        Print print = Print::NotOffered;
        const char *differs = "";   ///< from `baton -c`, because orchestrator's client does; shown in the client's help
        const char *jsonOf = "";    ///< another command, which runs instead for `-output json`
        const char *schedules = ""; ///< another command, which becomes this one with `-at`
        bool showsPlan = false;     ///< takes `-dry-run` and `-confirm`
    };

    /// The command as a word of the program itself: `baton doctor`, `baton switchover`. A command of `-c` may have the same name.
    struct Word {
        enum class Kind {
            None,
            ReadsRest, ///< it reads the words after it by itself
            TakesFlags,
            Verb, ///< it takes only `flags`, and its help is made of them
        };
        Kind kind = Kind::None;
        const char *operands = ""; ///< as the usage shows them
        const char *flags =
            ""; ///< of a verb, without dashes; see verbFlags(). Otherwise those of the verbs' that it takes too
        const char *command = ""; ///< of a verb: the command of `-c` whose request it sends
    };

    const char *name = "";
    const char *synonyms = ""; ///< separated by spaces
    Effect effect = Effect::Reads;
    const char *summary = "";
    const char *details = ""; ///< further sentences for `baton help COMMAND`
    Local local = {};
    Remote remote = {};
    std::vector<Operation> endpoints = {}; ///< an empty name or summary is the command's
    const char *section = "";              ///< of help; commandSpecs() sets it
    Word word = {};

    bool isLocal() const { return local.runs != Runs::Never; }
    bool isRemote() const { return remote.print != Print::NotOffered; }
    /// The name, and then the synonyms.
    QStringList names() const;
};

/// Every command, in the order of help. The rows of a section are adjacent.
const std::vector<CommandSpec> &commandSpecs();
/// A command of `baton -c`, by name or synonym; null if there is none.
const CommandSpec *findCommand(const QString &name);
/// A word of the program, by name or synonym; null if there is none.
const CommandSpec *findWord(const QString &name);
/// Such a word if it is a verb, else null.
const CommandSpec *findVerb(const QString &name);
/// The verb's own flags, and those of all verbs of its kind.
QStringList verbFlags(const CommandSpec &verb);
/// The names and synonyms of all commands of `baton -c`.
QStringList commandNames();
/// For a word that operators try and that is no command, such as `switchover`: which commands do that. Otherwise empty.
QString commandHint(const QString &word);

} // namespace baton

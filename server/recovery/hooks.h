// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/analysis/finding.h"
#include "model/planning/recovery.h"
#include "model/topology/serverversion.h"
#include "server/core/mailbox.h"

#include <QHash>
#include <QStringList>
#include <functional>

namespace baton {

struct Settings;

/// The hook lists by their configuration key (`PreFailoverProcesses`, …) and how they are run.
struct HookSettings {
    QHash<QString, QStringList> lists;
    QString shell = QStringLiteral("bash"); ///< ProcessesShellCommand
    std::chrono::seconds timeout{60};       ///< a hook that runs longer is ended
    QStringList hiddenVariables{};          ///< HookHiddenVariables
};

HookSettings hookSettings(const Settings &settings);

/// What hooks are told, by variables and placeholders.
struct HookFacts {
    Finding finding;
    Recovery recovery;
    QString command; ///< the command hint of a forced recovery
    QString nodeHost;
    InstanceKey donor{};       ///< kRebuildHooks: the server to copy
    QString ownTransactions{}; ///< kRebuildHooks: transactions that the server has and its successor lacks
    Coordinates failedLog{};   ///< kFetchHooks: how far the successor has come in the failed server's binary log
    InstanceKey restarted{};   ///< kRestartHooks
    bool isOnlyChosen = false; ///< the successor has not been promoted yet
};

/// How long a list may take.
struct HookPatience {
    std::optional<std::chrono::milliseconds> limit{}; ///< for all of them; nothing: for each as configured
    std::function<QString()> whyStop{};               ///< once it returns a reason, the running command is killed
};

/// One command of a list, with its placeholders replaced.
struct HookCommand {
    QString text;
    QHash<QString, QString> environment;
    QStringList arguments;
    std::chrono::milliseconds limit;
    std::function<bool()> mustStop; ///< never empty
};

struct HookExit {
    std::optional<int> code; ///< nothing: it was killed, because its limit had passed or it had to stop
    QString output{};
};

/// Runs a command until it exits, its limit has passed, or it must stop. An error means that it could not be started.
using HookExecutor = std::function<Result<HookExit>(const HookCommand &)>;

/// The environment variables of a hook, `ORC_…`; unlike those of placeholders, their values are not changed.
QHash<QString, QString> hookEnvironment(const HookFacts &facts);
/// The command with its placeholders replaced. In the values every character outside `[A-Za-z0-9 _.,:/@%+=-]` becomes `_`,
/// because users' commands quote them already and a quote in a value would open a hole. Without a successor its
/// placeholders stay as they are.
QString substitutePlaceholders(const QString &command, const HookFacts &facts);

/// Runs lists of hooks, one command after another, through the shell with a temporary file as upstream does. Blocks; any
/// thread.
class HookRunner
{
public:
    /// Without an `executor`, each command is a child process.
    explicit HookRunner(HookSettings settings, HookExecutor executor = {})
        : m_settings(std::make_shared<const HookSettings>(std::move(settings)))
        , m_executor(std::move(executor))
    {
    }
    /// For the lists that begin from now on. Any thread.
    void reconfigure(HookSettings settings)
    {
        m_settings.set(std::make_shared<const HookSettings>(std::move(settings)));
    }
    using Note = std::function<void(const QString &)>;
    /// `failing` ends the list at the first command that fails and returns its error; otherwise failures are only noted.
    /// Every start and end is told to `note`. A command that ends in `&` is started and not waited for.
    /// The error has the number of the command, never its text, because read-only users see errors.
    /// `lastOutput` gets the end of what the last command has printed.
    Status run(const QString &list, const HookFacts &facts, bool failing, const Note &note,
               const HookPatience &patience = {}, QString *lastOutput = nullptr) const;
    /// PostTakeMasterProcesses: they get both servers as arguments and in two variables, and no placeholders.
    void runAfterTakeMaster(const InstanceKey &successor, const InstanceKey &demoted, const Note &note) const;
    /// Runs every command of a list with sample values, about servers that cannot exist, and with BATON_TRIAL=1. Gives the number of those
    /// that failed. `servers` are real ones, for BATON_TRIAL_SERVERS.
    int tryOut(const QString &list, const Note &note, const QList<InstanceKey> &servers = {}) const;
    /// The same for only those rebuild hooks that offer a trial, up to the first that fails; `output` gets what that one has printed.
    Status tryRebuild(const QList<InstanceKey> &servers, const HookPatience &patience, QString &output) const;
    bool hasRebuildTrial() const;
    bool hasHooks(const QString &list) const { return !m_settings.get()->lists.value(list).isEmpty(); }
    /// Whether hooks rebuild such a server. The sample mariadb-rebuild leaves MySQL servers to the clone plugin.
    bool rebuilds(const ServerVersion &version) const;

private:
    /// One command, and what it is told.
    struct Call {
        QString command;
        QHash<QString, QString> environment;
        QStringList arguments{};
        HookPatience patience{};
        QString *output = nullptr;
    };
    static Call callAfterTakeMaster(const QString &hook, const InstanceKey &successor, const InstanceKey &demoted);
    static Call trialCall(const QString &list, const QString &hook, const QList<InstanceKey> &servers);
    Status runNoted(const HookSettings &settings, const QString &list, const Call &call, const Note &note) const;
    Status runOne(const HookSettings &settings, const Call &call, const Note &note) const;
    Published<HookSettings> m_settings;
    const HookExecutor m_executor;
};

/// A line of a recovery's record for read-only users: `***` replaces the command line or output of a hook, which may hold secrets.
QString withoutHookCommands(const QString &message);

/// The plan without hook steps for which nothing is configured: they would only be noise in the record.
Plan withoutIdleHooks(Plan plan, const HookRunner &hooks);

} // namespace baton

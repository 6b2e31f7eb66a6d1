// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

#include <QProcessEnvironment>
#include <QString>
#include <QStringList>

namespace baton {

/// What the client was asked: flags over environment (ORCHESTRATOR_API, ORCHESTRATOR_INSTANCE, ORCHESTRATOR_AUTH_*, ORCHESTRATOR_SSL_*).
struct ClientArguments {
    QString command; ///< by its main name
    QString instance;
    bool instanceIsTyped = false; ///< not ORCHESTRATOR_INSTANCE
    QString destination;
    QString alias;
    QString pattern;
    QString owner;
    QString reason;
    QString duration = QStringLiteral("10m");
    bool durationIsTyped = false; ///< given by -duration, not the default of a downtime
    QString promotionRule;
    QStringList endpoints; ///< each ends in `/api`
    QString path;
    QString query;
    QString authUser, authPassword;
    QString authHeader; ///< `Name:value`
    QString sudoUser;   ///< $SUDO_USER
    QString binlog;
    QString seconds;
    QString tag;
    QString pool;
    QString session;
    QString hostname;
    QString job, at, window, except, expectedVersion;
    bool switchesBack = false;
    QString defaultPort = QStringLiteral("3306");
    QString caFile;                   ///< authorities to trust instead of the system's
    QString caVariable;               ///< the environment variable that names caFile
    QString certificateFile, keyFile; ///< to show to a service that asks for a certificate
    QString confirm;                  ///< the hash of a plan
    QStringList typed; ///< every flag with its value, but for -dry-run, -confirm and what is secret: to be typed again
    QString output = QStringLiteral("text");
    bool dryRun = false;
    bool help = false;

    bool wantsJson() const { return output == u"json"; }
};

/// Long flags take one or two dashes, their value as the next word or behind `=`. InvalidArgument says what is wrong.
Result<ClientArguments> parseClientArguments(const QStringList &words, const QProcessEnvironment &environment);

/// What may be shown of a flag's value.
QString withoutSecret(const QString &flag, const QString &value);
/// The shell command that carries out the plan of this hash, with the arguments that the plan was made for.
QString confirmingCommand(const QString &program, const ClientArguments &arguments, const QString &hash);

/// Upstream's script sources this file first.
constexpr QStringView kClientProfile = u"/etc/profile.d/orchestrator-client.sh";
/// `environment` with what a profile assigns to ORCHESTRATOR_… variables, line by line (`export NAME="value"`). Nothing is executed:
/// a line of another kind, or with an expansion, is left out.
QProcessEnvironment withProfile(QProcessEnvironment environment, const QString &profile);
/// This process's environment with kClientProfile.
QProcessEnvironment clientEnvironment();

/// Whether the program is to be the client: called as `orchestrator-client`, told an endpoint by -api, or asked for a job.
bool asksForClient(const QString &calledAs, const QStringList &words);

/// The client's flags and commands, for help.
QString clientHelp();

} // namespace baton

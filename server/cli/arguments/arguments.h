// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/result.h"

#include <QList>
#include <QString>
#include <QStringList>
#include <variant>

namespace baton {

/// What was typed. Names are those of the flags; defaults are upstream's.
struct Arguments {
    QString config;
    QString command;
    QString instance;
    QString sibling;
    QString destination;
    QString owner;
    QString reason;
    QString duration;
    QString pattern;
    QString alias;
    QString pool;
    QString hostname;
    QString binlog;
    QString session;
    QString statement;
    QString promotionRule = QStringLiteral("prefer");
    QString tag;
    QString user = QStringLiteral("baton");
    QString host = QStringLiteral("%");
    QString confirm;
    QString http;
    QString passwordFile;
    QString silence;
    QString output = QStringLiteral("text");
    bool json = false;
    QString adminUser;
    QString adminPasswordFile;
    QString autoFailover;
    QString durability;
    QString recovery;
    bool anonymize = false;
    bool yes = false;
    bool dryRun = false;
    bool strict = false;
    bool discovery = true;
    bool quiet = false;
    bool verbose = false;
    bool debug = false;
    bool stack = false;
    bool skipBinlogSearch = false;
    bool skipUnresolve = false;
    bool skipUnresolveCheck = false;
    bool noop = false;
    bool grabElection = false;
    bool version = false;
    bool skipContinuousRegistration = false;
    bool enableDatabaseUpdate = false;
    bool ignoreRaftSetup = false;
    // Only verbs have these.
    QString api, auth, authHeader, except, expectedVersion, at, proxy, address, drainedHost, dataCenter, expected,
        parallel;
    QString observe = QStringLiteral("60s"), timeout = QStringLiteral("120s"), database = QStringLiteral("baton_drill");
    bool acceptsLoss = false, force = false, watch = false, evidence = false, switchesBack = false,
         allowsWriters = false, allowsUnprotected = false;

    bool hasConfigAsCommand = false; ///< `config` was given by -c
    bool help = false;               ///< -h or -help was met
    QStringList given;               ///< names of the flags with a text, empty ones too
    QStringList positional;          ///< from the first word that is no flag

    bool wantsJson() const { return output == u"json"; }
};

/// One flag: its name, where it goes, what it means.
struct FlagSpec {
    const char *name;
    std::variant<QString Arguments::*, bool Arguments::*> member;
    const char *meaning;
};

/// Every flag, in the order of the flag list.
const QList<FlagSpec> &flagSpecs();
/// The flags of all verbs.
const QList<FlagSpec> &verbFlagSpecs();
/// The flag list as `-h` prints it.
QString flagsText();

/// Reads flags up to the first positional word; one or two dashes are equal, `-name=value` and `-name value` both work,
/// a boolean is set by its name and needs `=` to be false. InvalidArgument says what is wrong (exit code 2). `words`
/// does not hold the program's name. `-output` is read after positional words, too.
Result<Arguments> parseArguments(const QStringList &words);

/// The first word that is neither a flag nor a flag's value; empty if there is none.
QString firstWord(const QStringList &words);
/// Its index, or -1.
qsizetype firstWordAt(const QStringList &words);

/// `-i` holds several instances, separated by commas or white space.
QStringList splitInstances(const QString &text);

} // namespace baton

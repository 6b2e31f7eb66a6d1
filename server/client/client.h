// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "server/client/clientwords.h"

#include <QList>
#include <QProcessEnvironment>
#include <QStringList>
#include <QTextStream>

namespace baton {

/// How patient the client is; a test is less so.
struct ClientPatience {
    /// Before each further attempt while the service cannot be reached or does not answer in JSON.
    QList<Duration> pauses{100ms, 200ms, 500ms, 1000ms, 2000ms, 2500ms, 5000ms};
    Duration leaderCheck = 1000ms; ///< for each endpoint that is asked whether it is the leader
    Duration answer = 600'000ms;   ///< for one answer: a recovery may take its time
};

/// The commands over HTTP, as orchestrator-client has them. `words` does not hold the program's name. Exit code: 0 done, 1 failed
/// (the message is on `err`), 5 an answer of an unexpected shape. Needs the QCoreApplication; blocks in an event loop of its own.
int runClient(const QStringList &words, const QProcessEnvironment &environment, QTextStream &out, QTextStream &err,
              const ClientPatience &patience = {});
/// The same for `baton COMMAND ...`.
int runClientWords(const ClientWords &command, const QProcessEnvironment &environment, QTextStream &out,
                   QTextStream &err);

} // namespace baton

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/api/commandspec.h"
#include "server/agents/agentservice.h"
#include "server/cli/frontdoor.h"
#include "server/cli/verbs/service.h"
#include "server/client/client.h"
#include "server/client/clientarguments.h"
#include "server/client/comparecommand.h"
#include "server/core/clock.h"
#include "server/core/log.h"
#include "server/core/printedoutput.h"
#include "server/service.h"
#include "server/wiring/options.h"

#include <QCoreApplication>
#include <QProcessEnvironment>
#include <QTextStream>
#include <cerrno>
#include <cstdio>
#include <openssl/crypto.h>

static int serve(const baton::Settings &settings, const baton::Arguments &arguments)
{
    baton::ServiceOptions options;
    options.discovery = arguments.discovery;
    options.noop = arguments.noop;
    options.grabElection = arguments.grabElection;
    options.listens = arguments.command != u"continuous" || !arguments.positional.isEmpty();
    return baton::runService(settings, options);
}

/// Flushes the output. If it could not be written, as on a full disk, an exit code that means success becomes a fatal one.
static int finished(int code, QTextStream &out, QTextStream &err)
{
    out.flush();
    if (out.status() == QTextStream::Ok)
        return code;
    err << "The output could not be written: " << out.device()->errorString() << Qt::endl;
    return code == baton::kExitDone ? baton::kExitFatal : code;
}

/// `baton COMMAND ...`, which finds the service as a verb does.
static int runCommandOfClient(const baton::ClientWords &command, QTextStream &out, QTextStream &err)
{
    const baton::Result<QProcessEnvironment> environment = baton::verbs::environmentFor(command.config, command.api);
    if (environment)
        return baton::runClientWords(command, *environment, out, err);
    err << environment.error().message << Qt::endl;
    return baton::kExitFatal;
}

int main(int argc, char **argv)
{
    // Qt's HTTP thread can still be ending when the process exits, and OpenSSL must not be shut down under it.
    OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);
    const QCoreApplication app(argc, argv);
    QCoreApplication::setApplicationName(QStringLiteral("baton"));
    QCoreApplication::setApplicationVersion(QStringLiteral(BATON_VERSION));
    baton::PrintedOutput standardOutput(stdout), standardError(stderr);
    QTextStream out(&standardOutput), err(&standardError);
    const QStringList words = QCoreApplication::arguments();
    const bool wantsHelp = words.contains(u"-h") || words.contains(u"-help") || words.contains(u"--help");
    if (const auto command = wantsHelp ? std::nullopt : baton::asClientWords(words.mid(1)))
        return finished(runCommandOfClient(*command, out, err), out, err);
    const bool compares = words.value(1) == u"compare";
    const QString first = baton::firstWord(words.mid(1));
    const bool takesApi = baton::findVerb(first) || first == u"doctor";
    if (compares ? !wantsHelp : !takesApi && baton::asksForClient(words.value(0), words.mid(1))) {
        const QProcessEnvironment environment = baton::clientEnvironment();
        return finished(compares ? baton::runCompare(words.mid(2), environment, out, err)
                                 : baton::runClient(
                                     words.mid(1), baton::verbs::withLocalService(environment, words.mid(1)), out, err),
                        out, err);
    }
    const baton::SystemClock clock;
    const int code = baton::runBaton(words.mid(1), {out, err},
                                     {serve,
                                      baton::probeOnce,
                                      baton::connectOnce,
                                      clock,
                                      [](const baton::Settings &settings) { return baton::operationLink(settings); },
                                      {},
                                      baton::checkSupported,
                                      baton::forceRaftGroup,
                                      baton::runAgentCommand});
    return finished(code, out, err);
}

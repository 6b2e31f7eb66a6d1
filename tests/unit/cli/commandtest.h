// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/cli/frontdoor.h"
#include "server/config/settings.h"
#include "server/core/clock.h"
#include "server/core/log.h"
#include "server/mysql/connection/link.h"
#include "tests/support/testmain.h"

#include <QTemporaryDir>
#include <QTextStream>

namespace baton::test {

/// Tests of commands that ask servers: which servers there are, and what they answer, is up to the test.
class CommandTest : public QObject
{
protected:
    using Probe = std::function<std::optional<Server>(const InstanceKey &)>;
    using Connect = std::function<std::unique_ptr<Session>(const InstanceKey &)>;

    /// Writes the configuration: a store of its own, and `more`, which begins with a comma.
    void configure(const QByteArray &more)
    {
        QFile file(m_folder.filePath(QStringLiteral("conf.json")));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(R"({"BackendDB": "sqlite", "SQLite3DataFile": ")"
                   + m_folder.filePath(QStringLiteral("s.sqlite3")).toUtf8() + '"' + more + '}');
    }

    /// What a command prints; empty when it fails, see m_fatal.
    QString runOn(const QStringList &words, const Probe &probe, const Connect &connect)
    {
        QString said;
        m_fatal.clear();
        setLogSink(
            [this](LogLevel level, const QString &text) { m_fatal = level == LogLevel::Fatal ? text : m_fatal; });
        {
            QTextStream out(&said);
            QString errors;
            QTextStream err(&errors);
            const auto ask = [&probe](const Settings &, const InstanceKey &key) -> Result<Server> {
                if (std::optional<Server> server = probe(key))
                    return *std::move(server);
                return Error{ErrorCode::Unreachable, QStringLiteral("nobody at %1").arg(key.toString())};
            };
            runBaton(QStringList{QStringLiteral("-config"), m_folder.filePath(QStringLiteral("conf.json"))} + words,
                     {out, err},
                     {{},
                      ask,
                      [&connect](const Settings &, const InstanceKey &key) { return connect(key); },
                      m_clock,
                      [](const Settings &) { return LinkOptions(); },
                      [&connect](const InstanceKey &key, const LinkOptions &) { return connect(key); }});
        }
        setLogSink({});
        return said;
    }

    QTemporaryDir m_folder;
    SystemClock m_clock;
    QString m_fatal;
};

} // namespace baton::test

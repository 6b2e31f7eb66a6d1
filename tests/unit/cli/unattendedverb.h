// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/cli/frontdoor.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTextStream>
#include <csignal>
#include <fcntl.h>
#include <map>
#include <unistd.h>

namespace baton::test {

/// Runs a verb as cron would: in a directory of its own, without a terminal. Afterwards the process is as it was.
class UnattendedVerb
{
public:
    UnattendedVerb()
    {
        QDir::setCurrent(m_directory.path());
        const int nothing = ::open("/dev/null", O_RDONLY | O_CLOEXEC);
        if (nothing < 0)
            qFatal("cannot open /dev/null");
        ::dup2(nothing, STDIN_FILENO);
        ::close(nothing);
        for (const int number : {SIGINT, SIGTERM, SIGHUP, SIGPIPE})
            ::sigaction(number, nullptr, &m_handlers[number]);
        write(QStringLiteral("password"), "secret\n");
    }
    ~UnattendedVerb()
    {
        for (const auto &[number, handler] : m_handlers)
            ::sigaction(number, &handler, nullptr);
        ::dup2(m_input, STDIN_FILENO);
        ::close(m_input);
        QDir::setCurrent(m_before);
    }
    Q_DISABLE_COPY_MOVE(UnattendedVerb)

    static void write(const QString &name, const QByteArray &text)
    {
        QFile file(name);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) == text.size());
    }
    static QString read(const QString &name)
    {
        QFile file(name);
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }
    /// Adds members to the configuration, or replaces them.
    void configure(const QByteArray &members)
    {
        const QJsonObject more = QJsonDocument::fromJson('{' + members + '}').object();
        for (const QString &key : more.keys())
            keys.insert(key, more[key]);
    }
    QJsonObject json() const { return QJsonDocument::fromJson(out.toUtf8()).object(); }

    HandClock clock;
    QJsonObject keys;   ///< each run begins with this configuration, in `conf.json`
    QByteArray comment; ///< stands before it
    QString out, err;   ///< without the directory's path
    QStringList done;   ///< what was changed, or tried, in its order

protected:
    int runWith(const QString &words, const CliPorts &ports)
    {
        configure(R"("BackendDB": "sqlite", "SQLite3DataFile": ")"
                  + QFile::encodeName(m_directory.filePath(QStringLiteral("none.db"))) + '"');
        write(QStringLiteral("conf.json"), comment + QJsonDocument(keys).toJson());
        out.clear();
        err.clear();
        QTextStream results(&out), errors(&err);
        const int code = runBaton((words + QStringLiteral(" --config conf.json")).split(u' ', Qt::SkipEmptyParts),
                                  {results, errors}, ports);
        for (QString *text : {&out, &err})
            text->remove(QDir::currentPath() + u'/');
        return code;
    }

private:
    const QString m_before = QDir::currentPath();
    const int m_input = ::dup(STDIN_FILENO);
    QTemporaryDir m_directory;
    std::map<int, struct sigaction> m_handlers;
};

/// Compares two long texts, and shows the whole first one if they differ.
#define COMPARE_TEXT(actual, expected) \
    do { \
        if (const QString text = (actual); text != (expected)) { \
            qInfo().noquote() << text; \
            QFAIL(#actual " differs"); \
        } \
    } while (false)

} // namespace baton::test

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/json/instancejson.h"
#include "model/json/responsejson.h"
#include "server/cli/frontdoor.h"
#include "tests/support/answeringservice.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/stilltime.h"
#include "tests/support/testmain.h"
#include "tests/support/virtualtime.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTextStream>
#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <termios.h>
#include <unistd.h>

namespace baton::test {

/// What a user has seen of a verb.
struct VerbResult {
    int exit = 0;
    QString out, err;
    qint64 seconds = 0; ///< in StillTime

    QJsonValue json() const { return QJsonDocument::fromJson(out.toUtf8()).object(); }
};

/// Takes the place of standard input and output: a terminal with so many columns, or with 0 a socket.
class StandardStreams
{
public:
    StandardStreams(unsigned short columns, const QByteArray &typed)
    {
        std::array<int, 2> ends{-1, -1};
        if (columns > 0)
            ends = openTerminal(columns);
        else
            ::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data());
        m_user = ends[0];
        if (ends[1] < 0 || ::write(m_user, typed.constData(), size_t(typed.size())) != typed.size())
            qFatal("standard input and output cannot be replaced");
        attach(ends[1], ends[1]);
        ::close(ends[1]);
    }

    /// Puts the former streams back, and returns what was printed.
    QString finish() const
    {
        attach(m_input, m_output);
        QByteArray printed, part(4096, 0);
        for (qsizetype size = 0; (size = ::read(m_user, part.data(), size_t(part.size()))) > 0;)
            printed += part.first(size);
        for (const int one : {m_input, m_output, m_user})
            ::close(one);
        return QString::fromUtf8(printed);
    }

private:
    static std::array<int, 2> openTerminal(unsigned short columns)
    {
        const int user = ::posix_openpt(O_RDWR | O_NOCTTY);
        if (::grantpt(user) != 0 || ::unlockpt(user) != 0)
            qFatal("there is no pseudo-terminal");
        const int program = ::open(::ptsname(user), O_RDWR | O_NOCTTY);
        termios mode{};
        ::tcgetattr(program, &mode);
        ::cfmakeraw(&mode);
        ::tcsetattr(program, TCSANOW, &mode);
        const winsize size{24, columns, 0, 0};
        ::ioctl(program, TIOCSWINSZ, &size);
        return {user, program};
    }

    static void attach(int input, int output)
    {
        std::fflush(stdout);
        ::dup2(input, STDIN_FILENO);
        ::dup2(output, STDOUT_FILENO);
    }

    const int m_input = ::dup(STDIN_FILENO), m_output = ::dup(STDOUT_FILENO);
    int m_user = -1;
};

/// The shell of the user anna, and stand-ins for two nodes of the service.
class VerbSite
{
public:
    AnsweringService service,
        otherNode;              ///< ORCHESTRATOR_API names the second, so that nothing goes to the default port
    unsigned short columns = 0; ///< of the terminal; 0 for none
    QByteArray typed;
    std::function<void(const QString &path)> onRequest = [](const QString &) {};

    VerbSite()
    {
        static const QRegularExpression known(QStringLiteral("^(ORCHESTRATOR_|BATON_(?!FAULT|TEST))|_proxy$"));
        for (const QString &name : QProcessEnvironment::systemEnvironment().keys().filter(known))
            set(name.toUtf8(), {});
        for (const char *name : {"SSL_CERT_FILE", "CURL_CA_BUNDLE", "NO_COLOR"})
            set(name, {});
        set("ORCHESTRATOR_API", otherNode.address());
        set("SUDO_USER", QStringLiteral("anna"));
        set("USER", QStringLiteral("root"));
        set("TERM", QStringLiteral("xterm"));
        service.others["lb-check"] = R"("OK")";
        service.onRequest = [this](const AnsweringService::Asked &asked) {
            if (service.asked().size() > kMostRequests)
                qFatal("the verb does not stop asking");
            onRequest(asked.path);
        };
    }
    ~VerbSite()
    {
        for (const auto &[name, value] : m_variables)
            put(name, value);
    }

    static QByteArray bytes(const QJsonValue &value)
    {
        return QJsonDocument(QJsonArray{value}).toJson(QJsonDocument::Compact).mid(1).chopped(1);
    }
    static QJsonValue parsed(const QByteArray &json) { return QJsonDocument::fromJson('[' + json + ']')[0]; }
    static QJsonValue instance(const Server &server)
    {
        WireContext context;
        context.now = at(1s);
        return parsed(toJson(server, context));
    }
    static QByteArray success(const QJsonValue &details) { return okResponse(QStringLiteral("Made."), bytes(details)); }
    static QByteArray refusal(const char *message) { return errorResponse(QString::fromUtf8(message)); }

    /// An empty value unsets the variable.
    void set(const QByteArray &name, const QString &value)
    {
        m_variables.prepend({name, qgetenv(name.constData())});
        put(name, value.isEmpty() ? QByteArray() : value.toUtf8());
    }
    /// Adds a response for a path below /api; see AnsweringService::on().
    void on(const char *path, const QByteArray &body)
    {
        service.on(QString::fromUtf8(QByteArray("/api/") + path), body);
    }
    /// The servers that each search finds, separated by spaces.
    void knows(const char *names)
    {
        QJsonArray found;
        for (const QString &name : QString::fromUtf8(names).split(u' '))
            found << instance(ServerBuilder(name, 1).server());
        service.others["search?s="] = bytes(found);
    }

    /// Runs `baton` with these words, and with `--api` unless they say where the service is.
    VerbResult run(const QString &line)
    {
        QStringList words = QProcess::splitCommand(line);
        if (!line.contains(u"--api") && !line.contains(u"--config"))
            words << QStringLiteral("--api") << service.address();
        VerbResult result;
        const QtMessageHandler logger = qInstallMessageHandler(nullptr); // Qt Test's writes to standard output
        const StandardStreams streams(columns, typed);
        {
            const StillTime time;
            const HandClock clock;
            QTextStream out(stdout), err(&result.err);
            m_out = &out;
            const auto began = std::chrono::steady_clock::now();
            result.exit = runBaton(words, {out, err}, {{}, {}, {}, clock});
            result.seconds = (std::chrono::steady_clock::now() - began) / 1s;
            m_out = nullptr;
        }
        result.out = streams.finish();
        qInstallMessageHandler(logger);
        return result;
    }
    /// While a verb runs: as when the reader of its pipe has ended.
    void closeOutput() { m_out->setStatus(QTextStream::WriteFailed); }

    /// The requests that change something, one on each line, without their random ids.
    QString changes() const
    {
        static const QRegularExpression noise(QStringLiteral("^/api/|&id=[^&]+(&$)?"));
        QStringList lines;
        for (const AnsweringService::Asked &asked : service.asked()) {
            if (asked.verb != u"GET" && !asked.path.endsWith(u"plan=1"))
                lines << QString(asked.path).remove(noise);
        }
        return lines.join(u'\n');
    }

private:
    static constexpr int kMostRequests = 200;

    static void put(const QByteArray &name, const QByteArray &value)
    {
        if (value.isNull())
            qunsetenv(name.constData());
        else
            qputenv(name.constData(), value);
    }

    QList<std::pair<QByteArray, QByteArray>> m_variables; ///< their former values, the latest first
    QTextStream *m_out = nullptr;
};

} // namespace baton::test

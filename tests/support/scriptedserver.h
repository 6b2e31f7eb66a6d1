// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "tests/support/fakeserver.h"

#include <QList>
#include <QStringList>
#include <algorithm>
#include <atomic>
#include <functional>
#include <mutex>
#include <poll.h>
#include <vector>

namespace baton::test {

/// Speaks as much of the protocol as FakeServer does, with several clients at once. What happens to each client is written down beforehand:
/// the first visit is the first client's, and all further clients get the last one.
class ScriptedServer
{
public:
    enum class Then {
        Waits,     ///< the next question is never answered
        HangsUp,   ///< the connection ends instead
        BreaksOff, ///< the connection ends in the middle of the last result
        Leaves,    ///< the connection ends after the last answer
    };
    struct Visit {
        int answers = 0; ///< how many questions are answered
        Then then = Then::Waits;
        bool isDenied = false;     ///< the login is refused (1045)
        bool isTurnedAway = false; ///< the connection ends before the login
        bool countsAll = false;    ///< SET and DO count as questions too
    };
    static constexpr int kAll = 1'000'000;
    /// The columns of an answer, of one row; none for an answer without rows.
    using Row = QList<std::pair<QByteArray, QByteArray>>;
    using Answers = std::function<Row(const QByteArray &statement)>;

    /// Without `answers` each statement gets a 7 in a column `server_id`.
    explicit ScriptedServer(QList<Visit> visits, Answers answers = {})
        : m_visits(std::move(visits))
        , m_answers(std::move(answers))
    {
        m_port = listenAnywhere(m_listener);
        m_thread = std::thread([this] { serve(); });
    }
    ~ScriptedServer()
    {
        hangUp();
        ::close(m_listener);
    }
    ScriptedServer(const ScriptedServer &) = delete;
    ScriptedServer &operator=(const ScriptedServer &) = delete;

    InstanceKey key() const { return {QStringLiteral("127.0.0.1"), m_port}; }
    /// Waits for a question; each one is reported once.
    bool isAsked(std::chrono::milliseconds most) { return m_asked.try_acquire_for(most); }
    /// How many connections it has accepted.
    int visits() const { return m_accepted; }
    /// Ends all connections, and refuses new ones.
    void hangUp()
    {
        ::shutdown(m_listener, SHUT_RDWR);
        if (m_thread.joinable())
            m_thread.join();
    }
    /// The users that have logged in, or tried to.
    QStringList users() const
    {
        const std::lock_guard lock(m_mutex);
        return m_users;
    }

private:
    struct Client {
        int socket;
        Visit visit;
        bool isIn = false;
    };

    void serve()
    {
        std::vector<Client> clients;
        for (bool open = true; open;) {
            std::vector<pollfd> sockets{{m_listener, POLLIN, 0}};
            for (const Client &client : clients)
                sockets.push_back({client.socket, POLLIN, 0});
            ::poll(sockets.data(), sockets.size(), -1);
            for (size_t i = clients.size(); i > 0; --i) {
                if (sockets[i].revents == 0 || converse(clients[i - 1]))
                    continue;
                ::close(clients[i - 1].socket);
                clients.erase(clients.begin() + std::ptrdiff_t(i) - 1);
            }
            if (sockets[0].revents == 0)
                continue;
            const int socket = ::accept4(m_listener, nullptr, nullptr, SOCK_CLOEXEC);
            open = socket >= 0;
            if (!open)
                break;
            ++m_accepted;
            const Visit visit = m_visits.size() > 1 ? m_visits.takeFirst() : m_visits.first();
            if (visit.isTurnedAway) {
                ::close(socket);
                continue;
            }
            clients.push_back({socket, visit});
            FakeServer::send(socket, FakeServer::packet(0, FakeServer::greeting()));
        }
        for (const Client &client : clients)
            ::close(client.socket);
    }
    /// False: the connection ends.
    bool converse(Client &client)
    {
        const QByteArray done("\0\0\0\2\0\0\0", 7);
        const QByteArray said = FakeServer::received(client.socket);
        if (said.isEmpty())
            return false;
        if (!std::exchange(client.isIn, true)) {
            constexpr qsizetype kName = 32; // where the login has the user's name
            {
                const std::lock_guard lock(m_mutex);
                m_users << QString::fromLatin1(said.mid(kName, said.indexOf('\0', kName) - kName));
            }
            const QByteArray denied = QByteArray("\xff\x15\x04#28000", 9) + "Access denied";
            FakeServer::send(client.socket, FakeServer::packet(2, client.visit.isDenied ? denied : done));
            return !client.visit.isDenied;
        }
        if (!said.startsWith('\3')) // COM_QUERY
            return false;
        QList<QByteArray> statements = said.mid(1).split(';');
        statements.removeIf([](const QByteArray &one) { return one.trimmed().isEmpty(); });
        const bool isQuestion =
            client.visit.countsAll || std::any_of(statements.cbegin(), statements.cend(), isAnsweredByARow);
        const bool isAnswered = !isQuestion || client.visit.answers-- > 0;
        if (isAnswered || client.visit.then == Then::BreaksOff) {
            constexpr qsizetype kEnd = 9; // the packet that ends a result
            const QByteArray answers = answersTo(statements);
            FakeServer::send(client.socket, isAnswered ? answers : answers.chopped(kEnd));
        }
        if (isQuestion)
            m_asked.release();
        return isAnswered ? client.visit.then != Then::Leaves || client.visit.answers > 0
                          : client.visit.then == Then::Waits;
    }
    static bool isAnsweredByARow(const QByteArray &statement)
    {
        const QByteArray text = statement.trimmed();
        return !text.startsWith("SET ") && !text.startsWith("DO ");
    }
    QByteArray answersTo(const QList<QByteArray> &statements) const
    {
        const Row usual{{"server_id", "7"}};
        QByteArray all;
        int number = 1;
        for (qsizetype i = 0; i < statements.size(); ++i) {
            const char status = char(i + 1 < statements.size() ? 0x0a : 0x02); // whether more answers follow
            if (!isAnsweredByARow(statements.at(i))) {
                all += FakeServer::packet(number++, QByteArray(3, '\0') + status + QByteArray(3, '\0'));
                continue;
            }
            const Row row = m_answers ? m_answers(statements.at(i)) : usual;
            const Row shown = row.isEmpty() ? Row{{"none", {}}} : row;
            all += FakeServer::packet(number++, QByteArray(1, char(shown.size())));
            QByteArray cells;
            for (const auto &[column, value] : shown) {
                all += FakeServer::packet(number++,
                                          FakeServer::text("def") + QByteArray(3, '\0') + FakeServer::text(column)
                                              + '\0' + '\x0c' + QByteArray("\x2d\0\x14\0\0\0\x08\0\0\0\0\0", 12));
                cells += FakeServer::text(value);
            }
            all += FakeServer::packet(number++, QByteArray("\xfe\0\0\2\0", 5));
            if (!row.isEmpty())
                all += FakeServer::packet(number++, cells);
            all += FakeServer::packet(number++, QByteArray("\xfe\0\0", 3) + status + '\0');
        }
        return all;
    }

    QList<Visit> m_visits; ///< the server's thread only
    const Answers m_answers;
    const int m_listener = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    int m_port = 0;
    std::atomic<int> m_accepted = 0;
    std::counting_semaphore<> m_asked{0};
    mutable std::mutex m_mutex;
    QStringList m_users;
    std::thread m_thread;
};

} // namespace baton::test

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/connection/link.h"
#include "server/mysql/probe/probescript.h"
#include "tests/bench/bench.h"

#include <QTextStream>
#include <mysql.h>

namespace baton::bench {

namespace {

struct Closer {
    void operator()(MYSQL *connection) const { mysql_close(connection); }
};
using Connection = std::unique_ptr<MYSQL, Closer>;

Connection connectTo(const InstanceKey &key, const QString &user, const QString &password)
{
    Connection made(mysql_init(nullptr));
    const auto *opened = mysql_real_connect(made.get(), qPrintable(key.host), qPrintable(user), qPrintable(password),
                                            nullptr, unsigned(key.port), nullptr, CLIENT_MULTI_STATEMENTS);
    return opened ? std::move(made) : nullptr;
}

/// Fetches every row, and looks at none.
bool askOnce(MYSQL *connection, const QByteArray &question)
{
    if (mysql_real_query(connection, question.constData(), ulong(question.size())) != 0)
        return false;
    do {
        if (MYSQL_RES *rows = mysql_store_result(connection)) {
            while (mysql_fetch_row(rows)) {
            }
            mysql_free_result(rows);
        }
    } while (mysql_next_result(connection) == 0);
    return true;
}

/// What Baton asks this server in the steady state; empty when it cannot be asked.
QByteArray questionFor(const InstanceKey &key, const QString &user, const QString &password)
{
    LinkOptions options;
    options.user = user;
    options.password = password;
    Link link(key, options);
    ProbeMemory memory;
    const ProbeResult first = probe(link, memory, Instance{});
    return first.answered ? composeScript(memory).text.toUtf8() : QByteArray();
}

} // namespace

int ask(const QStringList &arguments)
{
    struct Seat {
        Connection connection;
        QByteArray question;
    };
    std::vector<Seat> seats;
    QHash<int, QByteArray> questions; // by port: behind one port is one server
    for (const QString &address : arguments.mid(3)) {
        const auto key = InstanceKey::parse(address, 3306);
        if (!key.ok())
            return 2;
        QByteArray &question = questions[key->port];
        if (question.isEmpty())
            question = questionFor(*key, arguments.at(1), arguments.at(2));
        seats.push_back({connectTo(*key, arguments.at(1), arguments.at(2)), question});
        if (!seats.back().connection || question.isEmpty()) {
            QTextStream(stderr) << "cannot ask " << address << '\n';
            return 1;
        }
    }
    const double begun = wallSeconds();
    const double used = processorSeconds();
    double asked = 0;
    while (wallSeconds() - begun < arguments.at(0).toDouble()) {
        for (const Seat &seat : seats)
            asked += askOnce(seat.connection.get(), seat.question);
    }
    print({{QStringLiteral("asked"), asked},
           {QStringLiteral("processor_us"), (processorSeconds() - used) / asked * 1e6},
           {QStringLiteral("wall_us"), (wallSeconds() - begun) / asked * 1e6}});
    return 0;
}

} // namespace baton::bench

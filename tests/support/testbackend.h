// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/sql/database.h"

#include <QCoreApplication>
#include <QTemporaryDir>
#include <QUrl>
#include <atomic>
#include <stdexcept>

namespace baton::test {

/// The databases that the tests of this process made on servers, to be used again (making one takes a second) and dropped at
/// its end.
class DatabasePool
{
public:
    static DatabasePool &instance()
    {
        static DatabasePool pool;
        return pool;
    }
    static void drop(const BackendAddress &address)
    {
        if (const auto database = Database::connect(address); database.ok())
            (void)(*database)->write(QStringLiteral("drop database %1").arg(address.database));
    }
    /// A free one of the server, else `fresh`.
    BackendAddress take(const BackendAddress &fresh)
    {
        for (qsizetype i = 0; i < m_free.size(); ++i) {
            if (m_free.at(i).host == fresh.host && m_free.at(i).port == fresh.port)
                return m_free.takeAt(i);
        }
        return fresh;
    }
    void giveBack(const BackendAddress &address) { m_free.append(address); }

private:
    /// Drops the databases while the application ends: afterwards the connector is gone.
    DatabasePool()
    {
        qAddPostRoutine([] {
            for (const BackendAddress &address : std::as_const(instance().m_free))
                drop(address);
        });
    }
    QList<BackendAddress> m_free;
};

/// A backend of the engine that the test runs on; gone with the object. The engine is BATON_TEST_BACKEND: empty for SQLite, or
/// `mysql://user:password@host:port` of a server on which that user may create databases. Binaries that are built with
/// BATON_TEST_EVERY_BACKEND run each test on SQLite and on every server of BATON_TEST_BACKENDS (separated by spaces): see
/// testmain.cpp.
class TestBackend
{
public:
    /// `Migrated`: the schema is there, or the test calls migrate(); `Empty`: there is no table.
    enum class State { Empty, Migrated };
    explicit TestBackend(State state = State::Empty) : m_state(state)
    {
        const QUrl url(qEnvironmentVariable("BATON_TEST_BACKEND"));
        if (url.isEmpty())
            return;
        static std::atomic<int> number = 0;
        m_address.host = url.host();
        m_address.port = url.port(3306);
        m_address.user = url.userName();
        m_address.password = url.password();
        m_address.database = QStringLiteral("baton_test_%1_%2").arg(QCoreApplication::applicationPid()).arg(++number);
        if (m_state == State::Migrated)
            m_address = DatabasePool::instance().take(m_address);
    }
    ~TestBackend()
    {
        if (isSqlite())
            return;
        if (m_state == State::Migrated && emptied())
            DatabasePool::instance().giveBack(m_address);
        else
            DatabasePool::drop(m_address);
    }
    TestBackend(const TestBackend &) = delete;
    TestBackend &operator=(const TestBackend &) = delete;

    bool isSqlite() const { return m_address.database.isEmpty(); }
    /// SQLite's file.
    QString file() const { return m_folder.filePath(QStringLiteral("store.sqlite3")); }
    /// Of a server.
    const BackendAddress &address() const { return m_address; }

    /// A connection of its own, the schema untouched.
    std::unique_ptr<Database> connect() const
    {
        auto opened = isSqlite() ? Database::open(file()) : Database::connect(m_address);
        if (!opened.ok())
            throw std::runtime_error(opened.error().message.toStdString());
        return std::move(opened).value();
    }

private:
    /// Brings the backend to the state after migrate(); false when that is not possible.
    bool emptied() const
    {
        const auto database = connect();
        QStringList tables;
        const auto listed = database->read(
            QStringLiteral("select table_name from information_schema.tables where table_schema = database()"), {},
            [&](const Row &row) { tables.append(row.text(0)); });
        const Status done = database->batch([&]() -> Status {
            for (const QString &table : std::as_const(tables)) {
                if (table != u"baton_schema" && table != u"baton_order")
                    BATON_CHECK(database->write(QStringLiteral("delete from ") + table));
            }
            BATON_CHECK(database->write(QStringLiteral("insert into active_node (anchor, hostname, token, "
                                                       "last_seen_active) values (1, '', '', '1971-01-01 00:00:00')")));
            return Done{};
        });
        return listed.ok() && done.ok();
    }

    const State m_state;
    QTemporaryDir m_folder;
    BackendAddress m_address;
};

} // namespace baton::test

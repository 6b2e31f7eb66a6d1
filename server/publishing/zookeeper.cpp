// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/zookeeper.h"

#include "server/core/mailbox.h"
#include "server/publishing/keyvaluestore.h"

#define THREADED // the calls that wait for their answer
#include <zookeeper/zookeeper.h>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// A session with one member. The library's calls return when the connection breaks, or is silent for two thirds of the session's timeout.
class ZooSession
{
public:
    explicit ZooSession(const QString &member)
    {
        constexpr int kSessionMilliseconds = 4000;
        static const bool isQuiet = (zoo_set_debug_level(ZooLogLevel(0)), true); // it would write to the service's log
        Q_UNUSED(isQuiet)
        const auto watcher = [](zhandle_t *, int, int state, const char *, void *connected) {
            if (state == ZOO_CONNECTED_STATE)
                static_cast<Mailbox<Done> *>(connected)->post({});
        };
        m_handle = zookeeper_init(member.toUtf8().constData(), watcher, kSessionMilliseconds, nullptr, &m_connected, 0);
        if (m_handle)
            m_connected.take(std::chrono::steady_clock::now() + kDestinationTimeout);
    }
    ~ZooSession()
    {
        if (m_handle)
            zookeeper_close(m_handle);
    }
    Q_DISABLE_COPY_MOVE(ZooSession)

    bool isConnected() const { return m_handle && zoo_state(m_handle) == ZOO_CONNECTED_STATE; }
    zhandle_t *handle() const { return m_handle; }

private:
    Mailbox<Done> m_connected;
    zhandle_t *m_handle = nullptr;
};

class ZooKeeper final : public KeyValueStore
{
public:
    explicit ZooKeeper(QStringList members) : m_members(std::move(members)) {}

private:
    static QByteArray pathOf(const QString &key) { return (key.startsWith(u'/') ? key : u'/' + key).toUtf8(); }

    /// Tries the members one by one, because the library refuses a whole list in which one name is unknown.
    Result<zhandle_t *> connection()
    {
        for (qsizetype tries = 0; !m_session || !m_session->isConnected(); ++tries) {
            m_session.reset();
            if (tries == m_members.size())
                return Error{ErrorCode::Unreachable, u"no member accepts a session"_s};
            m_session.emplace(m_members.at(m_next));
            m_next = (m_next + 1) % m_members.size();
        }
        return m_session->handle();
    }

    Error errorOf(int code, const QByteArray &path)
    {
        const bool isLost = code == ZCONNECTIONLOSS || code == ZOPERATIONTIMEOUT || code == ZINVALIDSTATE
            || code == ZSESSIONEXPIRED || code == ZCLOSING;
        if (isLost)
            m_session.reset();
        return {isLost ? ErrorCode::Unreachable : ErrorCode::Refused,
                u"%1: %2"_s.arg(QString::fromUtf8(path), QString::fromLatin1(zerror(code)))};
    }

    /// A member may lag behind; then the condition of write() fails, and the next reading is newer.
    Result<Reading> read(const QStringList &keys) override
    {
        constexpr int kLongestValue = 1024;
        BATON_TRY(handle, connection());
        Reading found;
        // The generation comes first, so that a write between two of these questions changes what was read as its version.
        for (auto key = keys.crbegin(); key != keys.crend(); ++key) {
            const QByteArray path = pathOf(*key);
            QByteArray value(kLongestValue, '\0');
            int size = kLongestValue;
            Stat stat{};
            const int code = zoo_get(handle, path.constData(), 0, value.data(), &size, &stat);
            if (code == ZOK)
                found.insert(*key, {QString::fromUtf8(value.first(std::max(size, 0))), stat.version});
            else if (code != ZNONODE)
                return errorOf(code, path);
        }
        return found;
    }

    Status makeParents(zhandle_t *handle, const QByteArray &path)
    {
        for (qsizetype end = path.indexOf('/', 1); end > 0; end = path.indexOf('/', end + 1)) {
            const QByteArray parent = path.first(end);
            // Creating a node needs a right on its parent, even when it exists.
            int code = zoo_exists(handle, parent.constData(), 0, nullptr);
            if (code == ZNONODE)
                code = zoo_create(handle, parent.constData(), "", 0, &ZOO_OPEN_ACL_UNSAFE, 0, nullptr, 0);
            if (code != ZOK && code != ZNODEEXISTS)
                return errorOf(code, parent);
        }
        return Done{};
    }

    Result<bool> write(const Pairs &pairs, const QString &guard, const Reading &before) override
    {
        constexpr int kAnyVersion = -1;
        BATON_TRY(handle, connection());
        if (!before.contains(pairs.first().first))
            BATON_CHECK(makeParents(handle, pathOf(pairs.first().first)));
        QByteArrayList texts; // the operations point into them
        std::vector<zoo_op_t> operations;
        for (const auto &[key, text] : pairs) {
            const char *path = texts.emplaceBack(pathOf(key)).constData();
            const QByteArray &value = texts.emplaceBack(text.toUtf8());
            zoo_op_t &operation = operations.emplace_back();
            if (before.contains(key))
                zoo_set_op_init(&operation, path, value.constData(), int(value.size()),
                                key == guard ? int(before.value(key).version) : kAnyVersion, nullptr);
            else
                zoo_create_op_init(&operation, path, value.constData(), int(value.size()), &ZOO_OPEN_ACL_UNSAFE, 0,
                                   nullptr, 0);
        }
        std::vector<zoo_op_result_t> results(operations.size());
        const int code = zoo_multi(handle, int(operations.size()), operations.data(), results.data());
        if (code == ZOK || code == ZBADVERSION || code == ZNODEEXISTS || code == ZNONODE)
            return code == ZOK;
        return errorOf(code, texts.first());
    }

    const QStringList m_members;
    qsizetype m_next = 0;
    std::optional<ZooSession> m_session;
};

} // namespace

DestinationSpec zooKeeperDestination(const QStringList &members)
{
    return {u"ZooKeeper at "_s + members.join(u','), 50s, [members] { return std::make_unique<ZooKeeper>(members); }};
}

} // namespace baton

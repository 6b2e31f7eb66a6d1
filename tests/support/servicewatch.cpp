// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/servicewatch.h"

#include "tests/support/memorynetwork.h"
#include "tests/support/virtualtime.h"

namespace baton::test {

ServiceWatch::ServiceWatch(const Clock &clock, MemoryFleet &servers, const QStringList &hosts,
                           std::function<FleetMarks()> marks, std::shared_ptr<const std::atomic<bool>> killed)
    : m_clock(clock)
    , m_marks(std::move(marks))
{
    for (const QString &host : hosts)
        m_keys.append({host, 3306});
    if (VirtualTime::isPossible())
        m_real = std::make_unique<Watch>(clock, WatchOptions(), m_names, m_metrics,
                                         memoryNetwork(servers, std::move(killed)));
    else
        m_twin = std::make_unique<MemoryWatch>(clock, servers, hosts);
}

void ServiceWatch::start(FleetListener &listener, const FleetPtr &known)
{
    if (m_twin) {
        if (known)
            m_twin->remember(*known);
        m_twin->addListener(listener);
        return m_twin->readMarks(m_marks);
    }
    QList<Server> history;
    for (const InstanceKey &key : std::as_const(m_keys)) {
        const ServerPtr before = known ? known->find(key) : nullptr;
        Server &server = history.emplace_back();
        server.instance.key = key;
        if (before) {
            server = *before;
            server.observation = {};
            server.observation.lastSeenWall = before->observation.lastSeenWall;
        }
    }
    m_real->addListener(listener);
    m_real->start(history);
    catchUp({});
    if (known)
        return;
    for (const InstanceKey &key : std::as_const(m_keys)) {
        const auto asked = std::make_shared<Mailbox<Done>>();
        m_real->discover(key, [asked](const Result<ServerPtr> &) { asked->close(); });
        asked->take();
    }
}

void ServiceWatch::stop()
{
    m_goOn.close();
    if (m_real)
        m_real->stop();
}

void ServiceWatch::tick()
{
    if (m_twin)
        return m_twin->round();
    const std::lock_guard lock(m_reading);
    m_real->setMarks(m_marks());
}

void ServiceWatch::catchUp(const QList<InstanceKey> &keys)
{
    if (m_twin)
        return m_twin->round();
    m_real->awaitSeen(keys, m_clock.now());
    tick();
    m_real->awaitRound(2s);
}

void ServiceWatch::stand(bool does)
{
    if (m_twin)
        return m_twin->stand(does);
    if (!does) {
        m_goOn.post({});
        return;
    }
    const auto stands = std::make_shared<Mailbox<Done>>();
    m_real->settle([this, stands] {
        stands->close();
        m_goOn.take();
    });
    stands->take();
}

void ServiceWatch::noteWriting(const InstanceKey &key, const WriteTrouble &trouble)
{
    if (m_twin)
        return m_twin->noteWriting(key, trouble);
    m_real->noteWriting(key, trouble);
}

} // namespace baton::test

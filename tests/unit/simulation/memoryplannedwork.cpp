// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// The law of planned work: it never keeps a dead master from being replaced, while another replica may acknowledge and be promoted.
#include "tests/unit/simulation/memorylife.h"

namespace baton::test {

using namespace Qt::StringLiterals;

/// Each is written `KIND/SERVER`.
QStringList MemoryLife::possibleWork(const MemoryLife &life, const Seen &seen)
{
    const QStringList followers = seen.followers();
    if (followers.size() < 2 || mastersOfWholeCluster(life, seen).isEmpty() || !life.problemsOfCluster().isEmpty())
        return {};
    QStringList work;
    for (const QString &host : followers) {
        if (seen.servers.at(host).link.source.host != seen.master)
            work << u"move-up/"_s + host;
    }
    if (!work.isEmpty())
        return work;
    QStringList kinds{u"switch"_s, u"move-down"_s, u"drain"_s, u"undrain"_s, u"return"_s, u"break"_s};
    if (life.m_policy.hasHooksToRebuild)
        kinds << u"rebuild"_s;
    for (const QString &kind : std::as_const(kinds)) {
        for (const QString &host : followers)
            work << kind + u'/' + host;
    }
    return work << u"drain/"_s + seen.master << u"rejoin/"_s + seen.master << u"roll/"_s + seen.master;
}

/// What comes before the work. Each server that is down has left the record by then, and earlier failovers no longer count.
void MemoryLife::prepareWork(const QString &kind, const QString &server)
{
    if (kind == u"undrain") {
        (void)drain(server, {});
        VirtualTime::pass(20s);
    }
    (void)later({}, {});
    VirtualTime::pass(5s);
    if (kind != u"undrain" && kind != u"return" && kind != u"rejoin")
        return;
    (void)kill(server, {});
    VirtualTime::pass(30s);
    (void)later({}, {});
    VirtualTime::pass(5s);
}

void MemoryLife::doWork(const QString &kind, const QString &server)
{
    const Seen seen = look();
    QStringList others = seen.followers();
    others.removeAll(server);
    if (seen.away.contains(server))
        (void)boot(server, {});
    if (kind == u"switch")
        (void)switchTo(server, {});
    else if (kind.startsWith(u"move"))
        (void)relocate(server, kind == u"move-up" ? seen.master : others.value(0));
    else if (kind == u"drain")
        (void)drain(server, {});
    else if (kind == u"undrain")
        (void)lift({}, {});
    else if (kind == u"rebuild" && change(u"detach-replica-master-host"_s, server).isEmpty()
             && !change(u"rebuild"_s, server, seen.master).isEmpty())
        m_stopped << server;
    else if (kind == u"roll")
        (void)roll(u"ok"_s, {});
    else if (kind == u"rejoin" && !m_policy.rejoinOldMaster)
        (void)rejoin(server, {});
    else if (kind == u"break") // Baton takes it out of semi-sync
        m_world.servers.with(server, [](MemoryServer &one) { one.link.applierError = u"Duplicate entry"_s; });
}

/// The master dies after that many milliseconds, or with `#7` at the seventh time that Baton sends a change or reads its response.
/// While a switchover has no writable server, the server that dies is the old master or the candidate, by turns.
QString MemoryLife::dieDuringWork(const QString &work, const QString &moment)
{
    const QString kind = work.section(u'/', 0, 0), server = work.section(u'/', 1);
    prepareWork(kind, server);
    m_isAlone = false;
    const QString master = look().master;
    const int number = moment.mid(int(moment.startsWith(u'#'))).toInt();
    QString dead;
    const auto die = [&] {
        if (!dead.isEmpty())
            return;
        dead = look().writers.value(0,
                                    kind == u"switch" && number % 4 < 2  ? server
                                        : m_rules.lastPromoted.isEmpty() ? master
                                                                         : m_rules.lastPromoted);
        (void)kill(dead, {});
    };
    int changes = 0;
    m_atEachChange = [&] {
        if (moment.startsWith(u'#') && ++changes == number)
            die();
    };
    std::thread operatorsWork([&] { doWork(kind, server); });
    VirtualTime::pass(moment.startsWith(u'#') ? 1ms : std::chrono::milliseconds(number));
    for (const Mono end = m_world.clock.now() + 40s;
         moment.startsWith(u'#') && dead.isEmpty() && m_world.clock.now() < end;)
        VirtualTime::pass(500ms);
    die();
    m_atEachChange = {};
    for (int second = 0; second < 20 && (look().writers.isEmpty() || second == 0); ++second)
        VirtualTime::pass(1s);
    if (look().writers.isEmpty())
        m_rules.violations << u"%1 died during planned work, and no server has taken over for 20 s"_s.arg(dead);
    operatorsWork.join();
    if (kind == u"break") {
        m_world.servers.with(server, [](MemoryServer &one) { one.link.applierError.clear(); });
        m_stopped << server;
    }
    VirtualTime::pass(10s);
    (void)lift({}, {});
    return look().away.contains(dead) && m_rules.violations.isEmpty() ? boot(dead, {}) : QString();
}

} // namespace baton::test

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// The steps that a MemoryLife knows, and how its seed draws them.
#include "tests/unit/simulation/memorylife.h"

namespace baton::test {

using namespace Qt::StringLiterals;

static QStringList onlyIf(bool isPossible, const QStringList &arguments)
{
    return isPossible ? arguments : QStringList();
}

// NOLINTNEXTLINE(readability-function-size): one table
const QList<MemoryLife::Act> &MemoryLife::acts()
{
    using Life = MemoryLife;
    const auto follower = [](const Life &, const Seen &seen) { return seen.followers(); };
    const auto away = [](const Life &, const Seen &seen) { return seen.away; };
    const auto hanging = [](const Life &, const Seen &seen) { return seen.hanging; };
    const auto master = [](const Life &, const Seen &seen) {
        return seen.followers().isEmpty() ? QStringList() : QStringList{seen.master};
    };
    const auto nextToMaster = [](const Life &, const Seen &seen) {
        QStringList found = seen.followers();
        found.removeIf([&](const QString &host) { return seen.servers.at(host).link.source.host != seen.master; });
        return found;
    };
    const auto stopped = [](const Life &life, const Seen &seen) {
        QStringList found;
        for (const auto &[host, server] : seen.servers) {
            if (life.m_stopped.contains(host))
                found << host;
        }
        return found;
    };
    const auto outside = [](const Life &life, const Seen &seen) {
        QStringList found;
        for (const auto &[host, server] : seen.servers) {
            if (!seen.follows(host) && !life.m_stopped.contains(host))
                found << host;
        }
        return found;
    };
    const auto always = [](const Life &, const Seen &) { return QStringList{QString()}; };
    const auto withRaft = [](const Life &life, const Seen &) {
        return life.m_world.group ? QStringList{QString()} : QStringList();
    };
    const auto besideAnother = [](const Life &, const Seen &) { return QStringList(); };
    const auto unmarkedMaster = [](const Life &life, const Seen &seen) {
        return life.m_marked.isEmpty() && !seen.master.isEmpty() ? QStringList{seen.master} : QStringList();
    };
    const auto blocked = [](const Life &life, const Seen &) { return onlyIf(life.hasBlockers(), {QString()}); };
    const auto brakes = [](const Life &life, const Seen &seen) {
        return onlyIf(life.m_policy.brakeMasters > 0 && !life.hasBlockers() && !seen.followers().isEmpty(),
                      {seen.master});
    };
    const auto hooks = [](const Life &, const Seen &seen) {
        return onlyIf(!seen.followers().isEmpty(), {u"ok"_s, u"ok"_s, u"failing"_s, u"unrecorded"_s});
    };
    const auto pausedJob = [](const Life &life, const Seen &) {
        return onlyIf(!life.jobsIn(JobState::Paused).isEmpty(), {QString()});
    };
    const auto controls = [](const Life &, const Seen &) { return QStringList{u"pause"_s, u"abort"_s}; };
    const auto oneNode = [](const Life &life, const Seen &seen) {
        return onlyIf(!life.m_world.group && !life.m_peer && seen.hanging.isEmpty(), {QString()});
    };
    const auto masterOfOneNode = [](const Life &life, const Seen &seen) {
        return onlyIf(!life.m_world.group && !life.m_peer && seen.hanging.isEmpty() && !seen.followers().isEmpty(),
                      {seen.master});
    };
    const auto outages = [](const Life &life, const Seen &seen) {
        return onlyIf(!life.m_world.group && life.m_marked.isEmpty() && !seen.followers().isEmpty(),
                      {u"failing"_s, u"hanging"_s});
    };
    const auto replacedAndAway = [](const Life &life, const Seen &seen) {
        QStringList found = onlyIf(!seen.master.isEmpty(), seen.away);
        found.removeIf([&life](const QString &host) {
            const ServerPtr known = life.m_service->watch.fleet()->find({host, 3306});
            return !known || known->instance.isReplica();
        });
        return found;
    };
    const auto running = [](const Life &, const Seen &seen) {
        return seen.followers() + onlyIf(!seen.master.isEmpty(), {seen.master, seen.master});
    };
    const auto links = [](const Life &, const Seen &seen) {
        return seen.followers() + onlyIf(!seen.master.isEmpty(), {seen.master, u"all"_s, u"all"_s});
    };
    const auto baton = [](const Life &, const Seen &) { return QStringList{u"baton"_s}; };
    const auto undrained = [](const Life &life, const Seen &seen) {
        return onlyIf(life.m_drained.isEmpty() && !seen.followers().isEmpty(), seen.followers() << seen.master);
    };
    const auto spare = [](const Life &life, const Seen &seen) {
        return seen.away + onlyIf(seen.followers().contains(life.m_drained), {life.m_drained});
    };
    const auto strangers = [](const Life &life, const Seen &seen) {
        return seen.away + QStringList(life.m_rules.strangers.cbegin(), life.m_rules.strangers.cend());
    };
    using enum Act::Kind;
    static const QList<Act> all{
        {"switch", 12, &Life::switchTo, follower},
        {"force", 4, &Life::forceTo, follower},
        {"relocate", 8, &Life::relocate, follower, Move},
        {"kill", 8, &Life::kill, master, Fault},
        {"tear", 4, &Life::tear, master, Fault},
        {"last", 6, &Life::last, nextToMaster, Fault},
        {"kill", 4, &Life::kill, follower, Fault},
        {"hang", 4, &Life::hang, master, Fault},
        {"hang", 2, &Life::hang, follower, Fault},
        {"boot", 20, &Life::boot, away},
        {"go-on", 12, &Life::goOn, hanging},
        {"stop", 4, &Life::stop, follower},
        {"start", 8, &Life::start, stopped},
        {"rejoin", 8, &Life::rejoin, outside},
        {"copy", 4, &Life::copy, outside, Alone},
        {"errant", 2, &Life::errant, follower},
        {"later", 4, &Life::later, always, Alone},
        {"baton", 4, &Life::killBaton, always, Alone},
        {"disk", 4, &Life::replaceDisk, withRaft, Alone},
        {"isolate-baton", 0, &Life::isolateBaton, besideAnother},
        {"lose-acks", 4, &Life::loseAcknowledgements, &Life::mastersUnderPolicy, Alone},
        {"slow-hook", 3, &Life::slowHook, &Life::mastersUnderPolicy, Alone},
        {"forget-cluster", 3, &Life::forgetCluster, &Life::mastersOfWholeCluster, Alone},
        {"unapplied", 6, &Life::killWhileApplying, &Life::mastersOfWholeCluster, Alone},
        {"slow-handshake", 2, &Life::slowHandshake, away, Alone},
        {"backend", 0, &Life::loseBackend, besideAnother},
        {"offline", 2, &Life::offline, follower, Alone},
        {"member", 2, &Life::member, follower, Alone},
        {"depose", 0, &Life::depose, besideAnother},
        {"doubt", 0, &Life::doubt, besideAnother},
        {"pause", 3, &Life::pause, always, Alone},
        {"disable", 2, &Life::disable, always, Alone},
        {"downtime", 1, &Life::downtime, unmarkedMaster, Alone},
        {"maintenance", 1, &Life::maintenance, unmarkedMaster, Alone},
        {"repair", 3, &Life::repair, away, Alone},
        {"lift", 4, &Life::lift, blocked, Alone},
        {"rack", 3, &Life::rack, brakes, Alone},
        {"roll", 6, &Life::roll, hooks, Job},
        {"switch-to-hook", 0, &Life::switchToHook, besideAnother},
        {"resume-job", 12, &Life::resumeJob, pausedJob, Job},
        {"stop-job", 1, &Life::stopJob, controls},
        {"schedule", 4, &Life::schedule, follower},
        {"rename", 1, &Life::rename, always, Alone},
        {"forget", 1, &Life::forget, follower, Alone},
        {"boot-read-only", 8, &Life::bootReadOnly, away},
        {"restore", 4, &Life::restore, oneNode, Alone},
        {"fence-and-restore", 1, &Life::fenceAndRestore, masterOfOneNode, Alone},
        {"outage", 2, &Life::outage, outages, Alone},
        {"boot-older", 6, &Life::bootOlder, replacedAndAway, Alone},
        {"stall", 2, &Life::stall, nextToMaster, Alone},
        {"renumber", 6, &Life::renumber, away},
        {"unname", 2, &Life::unname, master, Alone},
        {"silence-dns", 1, &Life::silenceDns, master, Alone},
        {"take-address", 2, &Life::takeAddress, nextToMaster, Alone},
        {"review", 3, &Life::review, always, Alone},
        {"partition", 12, &Life::partition, &Life::possiblePartitions, Alone},
        {"restart", 4, &Life::restart, follower},
        {"drain", 3, &Life::drain, undrained},
        {"reboot", 3, &Life::reboot, running, Lasting, "restarts"},
        {"crash", 2, &Life::crash, baton, Lasting, "restarts"},
        {"suspend", 1, &Life::suspend, baton, Lasting, "late"},
        {"cut", 4, &Life::cutLink, links, Lasting, "late"},
        {"long", 2, &Life::longStatement, follower, Lasting, "late"},
        {"power", 3, &Life::cutPower, running, Lasting, "power"},
        {"power", 2, &Life::cutPower, baton, Lasting, "power"},
        {"power-site", 2, &Life::cutPowerOfSite, running, Lasting, "power"},
        {"connections", 1, &Life::useUpConnections, running, Lasting, "refusals"},
        {"work", 16, &Life::dieDuringWork, &Life::possibleWork, Alone, "refusals"},
        {"promote", 0, &Life::endOutageBySql, besideAnother},
        {"sql-switch", 1, &Life::switchBySql, nextToMaster, Change, "dba"},
        {"reinstall", 8, &Life::reinstall, spare, Alone, "dba"},
        {"reuse", 4, &Life::reuse, away, Alone, "dba"},
        {"restore-server", 3, &Life::restoreServer, strangers, Alone, "dba"},
        {"retire", 1, &Life::retire, follower, Alone, "dba"},
    };
    return all;
}

const QList<MemoryLife::Moment> &MemoryLife::moments()
{
    static const QList<Moment> kAll{
        {u"writable"_s, 5, QRegularExpression(u"read_only = (OFF|0)"_s)},
        {u"change"_s, 4, QRegularExpression(u"CHANGE (MASTER|REPLICATION)"_s)},
        {u"stop"_s, 3, QRegularExpression(u"STOP (SLAVE|REPLICA)"_s)},
        {u"start"_s, 1, QRegularExpression(u"START (SLAVE|REPLICA)"_s)},
        {u"reset"_s, 1, QRegularExpression(u"RESET (SLAVE|REPLICA)"_s)},
        {u"read-only"_s, 1, QRegularExpression(u"read_only = (?!OFF|0)"_s)},
        {u"semi-sync"_s, 2, QRegularExpression(uR"(SET GLOBAL rpl_semi_sync_\w+_enabled)"_s)},
    };
    return kAll;
}

/// Each life does without some acts, and has others far more often. That reaches rare combinations sooner than one mix for all.
void MemoryLife::drawWeights()
{
    static const QStringList kAlways{u"switch"_s, u"kill"_s,   u"boot"_s, u"go-on"_s,     u"start"_s,
                                     u"rejoin"_s, u"reboot"_s, u"lift"_s, u"resume-job"_s};
    constexpr std::array kFactors{0, 0, 0, 1, 1, 4};
    QRandomGenerator random(m_setup.seed ^ 0x5eedU);
    for (const Act &act : acts()) {
        const int factor = kFactors.at(random.bounded(int(kFactors.size())));
        const bool isOn = act.group == nullptr || m_setup.with.contains(QLatin1StringView(act.group));
        m_weights << (isOn ? act.often * std::max(factor, int(kAlways.contains(QLatin1StringView(act.name)))) : 0);
    }
    m_disturbances = 3 << random.bounded(4);
}

const MemoryLife::Act *MemoryLife::actOf(const QString &name)
{
    const auto row = std::find_if(acts().cbegin(), acts().cend(),
                                  [&](const Act &one) { return name == QLatin1StringView(one.name); });
    return row == acts().cend() ? nullptr : &*row;
}

bool MemoryLife::isPossible(const QString &act)
{
    const QStringList words = act.section(u" & "_s, 0, 0).split(u' ');
    const Seen seen = look();
    return std::any_of(acts().cbegin(), acts().cend(), [&](const Act &one) {
        return words.first() == QLatin1StringView(one.name) && one.possible(*this, seen).contains(words.value(1));
    });
}

QString MemoryLife::drawAct(const Seen &seen, const std::function<bool(const Act &)> &fits)
{
    const auto oneOf = [this](const QStringList &all) { return all[m_random.bounded(int(all.size()))]; };
    const auto weightOf = [this](const Act *act) { return m_weights.at(act - acts().constData()); };
    QList<std::pair<const Act *, QStringList>> possible;
    int sum = 0;
    for (const Act &act : acts()) {
        const QStringList servers = weightOf(&act) > 0 && fits(act) ? act.possible(*this, seen) : QStringList();
        if (servers.size() > int(act.kind == Act::Kind::Move)) {
            possible.append({&act, servers});
            sum += weightOf(&act);
        }
    }
    if (sum == 0)
        return {};
    int at = m_random.bounded(sum);
    auto &[act, servers] =
        *std::ranges::find_if(possible, [&](const auto &one) { return (at -= weightOf(one.first)) < 0; });
    QStringList words{QString::fromLatin1(act->name), oneOf(servers)};
    servers.removeAll(words.last());
    if (act->kind == Act::Kind::Move)
        words << oneOf(servers + QStringList{seen.master});
    if (act->kind == Act::Kind::Lasting) {
        constexpr std::array kSeconds{1, 1, 6, 12, 12, 12, 31, 61}; // on both sides of Baton's time limits
        words << QString::number(kSeconds.at(m_random.bounded(int(kSeconds.size()))) + m_random.bounded(6));
    }
    if (act->deed == &MemoryLife::dieDuringWork)
        words << (m_random.bounded(3) > 0 ? u"#%1"_s.arg(1 + m_random.bounded(4 << m_random.bounded(6)))
                                          : QString::number(m_random.bounded(20 << m_random.bounded(11))));
    return words.join(u' ').trimmed();
}

/// One or two lasting faults. They begin with the step, or at a moment of its plan; then they may hit the server that Baton works on.
QString MemoryLife::drawDisturbances(const Seen &seen)
{
    QString text;
    QStringList kinds;
    for (const Moment &kind : moments())
        kinds << QStringList(kind.often, kind.name);
    const QString kind = kinds.at(m_random.bounded(int(kinds.size())));
    const QString side = m_random.bounded(2) > 0 ? u"before"_s : u"after"_s;
    const int number = kind == u"writable" ? 1 : 1 + m_random.bounded(1 + m_random.bounded(4));
    const QString moment = u" & %1 %2 %3 "_s.arg(side, kind).arg(number);
    for (int count = 1 + m_random.bounded(2); count > 0; --count) {
        QStringList words = drawAct(seen, [](const Act &act) { return act.kind == Act::Kind::Lasting; }).split(u' ');
        if (words.size() < 2)
            break;
        const bool isAtMoment = m_random.bounded(4) > 0;
        if (isAtMoment && m_world.hosts.contains(words.at(1)) && m_random.bounded(3) > 0)
            words[1] = u"target"_s;
        text += (isAtMoment ? moment : u" & "_s) + words.join(u' ');
    }
    return text;
}

/// In a life with a DBA, they mostly look at the cluster while the step's last lasting fault goes on.
QString MemoryLife::withDba(const QString &step)
{
    static const QRegularExpression kLastingFault(uR"((^|& )((?:before|after) \S+ \d+ )?(\S+) \S+ (\d+)$)"_s);
    const QRegularExpressionMatch fault = kLastingFault.match(step);
    const Act *act = actOf(fault.captured(3));
    if (!m_setup.with.contains(u"dba") || !act || act->kind != Act::Kind::Lasting || m_random.bounded(4) == 0)
        return step;
    return u"%1 & %2promote dba %3"_s.arg(step, fault.captured(2)).arg(1 + m_random.bounded(fault.captured(4).toInt()));
}

QString MemoryLife::drawStep()
{
    const Seen seen = look();
    const auto drawOr = [&](const QString &otherwise, const std::function<bool(const Act &)> &fits) {
        const QString drawn = drawAct(seen, fits);
        return drawn.isEmpty() ? otherwise : drawn;
    };
    const auto drawSecond = [&] {
        return drawOr(u"stop-job pause"_s, [](const Act &one) { return one.kind != Act::Kind::Alone; });
    };
    QString act = drawOr(u"later"_s, [](const Act &) { return true; });
    const int more = m_random.bounded(8 + m_disturbances);
    const bool isAlone = actOf(act.section(u' ', 0, 0))->kind == Act::Kind::Alone;
    if (more >= 8 && actOf(act.section(u' ', 0, 0))->kind == Act::Kind::Lasting)
        return act + u" & "_s + drawAct(seen, [](const Act &one) { return one.kind == Act::Kind::Lasting; });
    if (more >= 8)
        return isAlone ? act : act + drawDisturbances(seen);
    if (actOf(act.section(u' ', 0, 0))->kind == Act::Kind::Job && more > 3) {
        const int delay = m_random.bounded(20'000);
        const QString second = more == 4 ? u"switch-to-hook"_s
            : more == 5                  ? u"switch "_s + m_world.hosts.at(m_random.bounded(int(m_world.hosts.size())))
                                         : drawSecond();
        const bool isFault = actOf(second.section(u' ', 0, 0))->kind == Act::Kind::Fault;
        return isFault && seen.followers().size() < 3 ? act : u"%1 & %2 %3"_s.arg(act).arg(delay).arg(second);
    }
    if (m_world.group && !isAlone && (more == 2 || more == 3))
        return u"%1 & %2 %3"_s.arg(act, more == 2 ? u"depose"_s : u"doubt"_s).arg(1 + m_random.bounded(30));
    if (!isAlone && more == 2)
        return u"%1 & backend %2"_s.arg(act).arg(1 + m_random.bounded(300));
    if (!isAlone && more == 7)
        return u"%1 & isolate-baton %2"_s.arg(act).arg(1 + m_random.bounded(300));
    static const QStringList kPreviewed{u"switch"_s, u"relocate"_s, u"stop"_s, u"start"_s, u"restart"_s};
    if (more > 4 && kPreviewed.contains(act.section(u' ', 0, 0)))
        return act + u" previewed"_s;
    if (more > 1 || isAlone || (more == 0 && seen.followers().size() < 3)) // two may be lost, and one has to be left
        return act;
    return more > 0 ? u"%1 & baton %2"_s.arg(act).arg(1 + m_random.bounded(300))
                    : u"%1 & %2 %3"_s.arg(act).arg(m_random.bounded(100)).arg(drawSecond());
}

} // namespace baton::test

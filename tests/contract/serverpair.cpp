// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/contract/serverpair.h"

#include "model/gtid/mariadbgtid.h"
#include "tests/support/memoryclient.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QProcess>
#include <stdexcept>

namespace baton::test {

using namespace Qt::StringLiterals;

namespace {

constexpr int kPatience = 60;

QString flag(const char *name, bool on)
{
    return on ? u' ' + QString::fromLatin1(name) : QString();
}

QString wordOf(ThreadState state)
{
    return state == ThreadState::Running ? u"runs"_s : state == ThreadState::Stopped ? u"stands"_s : u"connects"_s;
}

} // namespace

Flavor flavorOfPair(const QString &pair)
{
    return pair.section(u'/', -2).contains(u"mysql") ? Flavor::MySQL : Flavor::MariaDB;
}

QString ServerPair::nameOf(const InstanceKey &key) const
{
    return key == keyOf(kA) ? kA : key == keyOf(kB) ? kB : key.toString();
}

/// `a:3` for the third transaction that `a` has written.
QString ServerPair::numbered(const QString &gtids) const
{
    QStringList said;
    if (m_version.isMariaDb()) {
        const auto before = MariaDbGtidPosition::parse(m_before).valueOr({}).domains().value(0).sequence;
        for (const QString &gtid : gtids.split(u',', Qt::SkipEmptyParts)) {
            if (const auto number = gtid.section(u'-', 2).toULongLong(); number > before)
                said << u"%1:%2"_s.arg(m_writers.value(gtid.section(u'-', 1, 1))).arg(number - before);
        }
        return said.join(u',');
    }
    const GtidSet old = GtidSet::parse(m_before).valueOr({});
    const GtidSet set = GtidSet::parse(gtids).valueOr({}).subtracted(old);
    for (const GtidSet::Origin &origin : set.origins())
        said << u"%1:%2-%3"_s.arg(m_writers.value(origin.uuid))
                    .arg(set.oldest(origin) - old.newest(origin))
                    .arg(set.newest(origin) - old.newest(origin));
    said.sort();
    return said.join(u',');
}

QString ServerPair::stateOf(const QString &name)
{
    Seen &seen = m_seen[name];
    if (!seen.session) {
        seen.session = connect(name, kPatience);
        seen.instance.key = keyOf(name);
    }
    seen.memory.untilSlowFacts = 0;
    ProbeResult result = probe(*seen.session, seen.memory, seen.instance);
    if (!result.answered) // an idle connection may have ended with the server
        result = probe(*seen.session, seen.memory, seen.instance);
    if (!result.complete)
        return u"%1 does not respond: %2"_s.arg(name).arg(result.error ? result.error->native : 0);
    const Instance &is = seen.instance = result.instance;
    m_version = is.version;
    m_writers.insert(is.version.isMariaDb() ? QString::number(is.serverId) : is.serverUuid, name);
    if (m_before.isEmpty())
        m_before = is.gtidExecuted;
    const SemiSync &semi = is.semiSync;
    QStringList replicas;
    for (const InstanceKey &replica : is.replicas)
        replicas << nameOf(replica);
    QString text = name + flag("read_only", is.readOnly) + flag("super_read_only", is.superReadOnly)
        + flag("logs", is.logBin && is.logReplicaUpdates) + flag("strict", is.gtidStrict)
        + flag("credentials", is.replicationCredentialsAvailable)
        + u" %1 %2 gtid_mode=%3 has=%4 logged=%5 state=%6 replicas=%7"_s.arg(
            is.binlogFormat, is.binlogRowImage, is.gtidMode, numbered(is.gtidExecuted), numbered(is.gtidBinlogPos),
            numbered(is.gtidBinlogState), replicas.join(u','));
    text += u" semi-sync:"_s + flag("available", semi.available) + flag("source-words", semi.sourceWords)
        + flag("master", semi.masterEnabled) + flag("in-force", semi.masterStatus)
        + flag("replica", semi.replicaEnabled) + flag("acknowledges", semi.replicaStatus)
        + u" count=%1 clients=%2 timeout=%3"_s.arg(semi.waitForReplicaCount)
              .arg(semi.clients)
              .arg(semi.masterTimeoutMs);
    const Replication &link = is.replication;
    if (!link.masterGiven.isValid())
        return text;
    return text
        + u" link: from=%1 (%2) as=%3 IO thread %4 (%5) SQL thread %6 (%7) delay=%8 received=%9"_s
              .arg(nameOf(link.masterGiven), m_writers.value(link.masterUuid), link.user, wordOf(link.ioThread))
              .arg(link.lastIoErrno)
              .arg(wordOf(link.sqlThread))
              .arg(link.lastSqlErrno)
              .arg(link.sqlDelay)
              .arg(numbered(link.retrievedGtid))
        + u" gtid=%1 %2 retry=%3"_s.arg(int(link.gtidUse)).arg(link.usingGtid).arg(link.connectRetrySeconds)
        + flag("stops-at-place", link.stopsAtPlace) + flag("has-read-all", link.applierHasReadAll)
        + flag("fatal-1236", link.lastIoError.contains(u"fatal error 1236"));
}

QStringList ServerPair::state()
{
    return {stateOf(kA), stateOf(kB)};
}

MemoryPair::MemoryPair(Flavor flavor) : m_fleet(flavor)
{
    m_fleet.add(kA);
    m_fleet.add(kB, kA);
    const SemiSyncWords &words = semiSyncWords(flavor != Flavor::MariaDB);
    for (const QString &name : {kA, kB}) {
        m_fleet.with(name, [&](MemoryServer &server) {
            server.variables[QString::fromLatin1(name == kA ? words.masterEnabled : words.replicaEnabled)] = u"ON"_s;
            server.variables[QString::fromLatin1(words.masterTimeout)] = u"3600000"_s;
            server.configured = server.variables;
        });
    }
    m_fleet.write(kA, 5); // a real one has accounts
}

std::unique_ptr<Session> MemoryPair::connect(const QString &name, int patience)
{
    const std::chrono::seconds timeout(patience);
    return std::make_unique<MemoryClient>(m_fleet, keyOf(name), MemoryOrigin(), timeout, timeout);
}

void MemoryPair::beginWrite(const QString &name)
{
    m_gotOk = false;
    m_fleet.onCommit([this](const MemoryServer &, const QString &) { m_gotOk = true; });
    m_fleet.write(name);
}

void MemoryPair::purge(const QString &name)
{
    m_fleet.with(name, [](MemoryServer &server) {
        server.purged = server.executed;
        server.log.clear();
    });
}

RealPair::RealPair(const QString &file)
{
    QFile state(file);
    if (!state.open(QIODevice::ReadOnly))
        throw std::runtime_error(qPrintable(u"cannot read "_s + file));
    m_sandbox = QJsonDocument::fromJson(state.readAll()).object();
}

InstanceKey RealPair::keyOf(const QString &name) const
{
    const QJsonObject node = m_sandbox.value(u"nodes").toArray().at(name == kA ? 0 : 1).toObject();
    return {node.value(u"host").toString(), node.value(u"port").toInt()};
}

LinkOptions RealPair::accountOf(const QString &user, int patience) const
{
    LinkOptions options;
    options.user = user;
    options.password = m_sandbox.value(u"accounts").toObject().value(user).toString();
    options.connectTimeoutSeconds = options.readTimeoutSeconds = patience;
    return options;
}

std::unique_ptr<Session> RealPair::connect(const QString &name, int patience)
{
    return std::make_unique<Link>(keyOf(name), accountOf(u"baton"_s, patience));
}

int RealPair::write(const QString &name, int transactions)
{
    static int written = 0; // the servers outlive this object
    Link writer(keyOf(name), accountOf(u"writer"_s, kPatience));
    int acknowledged = 0;
    for (int i = 0; i < transactions; ++i)
        acknowledged +=
            int(writer.execute(u"INSERT INTO test_baton.acknowledged VALUES (%1, 0)"_s.arg(++written)).ok());
    return acknowledged;
}

void RealPair::beginWrite(const QString &name)
{
    m_write = std::async(std::launch::async, [this, name] { return write(name, 1); });
}

void RealPair::purge(const QString &name)
{
    const QString status =
        m_sandbox.value(u"flavor").toString() == u"mysql97" ? u"SHOW BINARY LOG STATUS"_s : u"SHOW MASTER STATUS"_s;
    const auto session = connect(name, kPatience);
    const Answer now = session->ask(u"FLUSH BINARY LOGS; "_s + status);
    const Answer purged = session->ask(
        u"PURGE BINARY LOGS TO '%1'"_s.arg(now.sets.isEmpty() ? QString() : now.sets.last().text(u"File")));
    if (purged.error)
        throw std::runtime_error(qPrintable(purged.error->message));
}

void RealPair::fault(const QString &name, const QString &what)
{
    const QStringList arguments{
        u"-m"_s, u"sandbox"_s, u"fault"_s, m_sandbox.value(u"name").toString(), name == kA ? u"n1"_s : u"n2"_s, what};
    QProcess sandbox;
    sandbox.setWorkingDirectory(u"tests"_s);
    sandbox.start(QStringLiteral(BATON_PYTHON), arguments);
    if (!sandbox.waitForFinished(120'000) || sandbox.exitCode() != 0)
        throw std::runtime_error(qPrintable(u"sandbox fault failed: "_s + what));
}

} // namespace baton::test

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/unit/service/memorysite.h"

#include "model/assessment/alertrules.h"

namespace baton::test {

using namespace Qt::StringLiterals;

static Error killedProcess()
{
    return {ErrorCode::Unreachable, u"the process was killed"_s};
}

class MemorySite::Proxy final : public Destination
{
public:
    Proxy(MemorySite &site, KilledFlag killed) : m_site(site), m_killed(std::move(killed)) {}
    Status deliver(const QString & /*prefix*/, const PublishedMaster &entry) override
    {
        VirtualTime::pass(1ms);
        if (*m_killed || m_site.isProxyDown)
            return Error{ErrorCode::Unreachable, u"connection refused"_s};
        PublishedMaster &kept = m_site.m_published[entry.name];
        if (!entry.onlyRestores)
            kept = entry;
        else if (kept.master == entry.master)
            kept.isHeld = kept.isWithdrawn = false;
        m_site.onPublished(kept);
        return Done{};
    }

private:
    MemorySite &m_site;
    const KilledFlag m_killed;
};

MemorySite::MemorySite(MemoryWorld &world) : m_world(world)
{
    world.equip = [this](Environment &environment, const KilledFlag &killed) { equip(environment, killed); };
}

Settings MemorySite::settings()
{
    Settings settings;
    settings.policy = MemoryService::everywhere();
    settings.policy.hasHooksToRebuild = true;
    settings.rebuildOldMasterProcesses = {u"rebuild {failedHost} {donorHost}"_s};
    settings.restartServerProcesses = {u"restart {serverHost}"_s};
    settings.publishReaders = true;
    settings.rollingRestartDrainSeconds = 1;
    settings.rollingRestartTimeoutSeconds = 40;
    return settings;
}

void MemorySite::equip(Environment &environment, const KilledFlag &killed)
{
    environment.runHook = [this, killed](const HookCommand &command) -> Result<HookExit> {
        return *killed ? Result<HookExit>(killedProcess()) : runHook(command);
    };
    DestinationSpec proxy{u"the proxy"_s, 5s, [this, killed] { return std::make_unique<Proxy>(*this, killed); }, true,
                          [](const QString &) { return true; }};
    environment.destinations = [all = hasProxy ? QList{proxy} : QList<DestinationSpec>()](const Settings &) {
        return all;
    };
    WebhookSpec webhook = pager.spec();
    webhook.isPager = true;
    webhook.open = [open = webhook.open, killed](const std::function<bool()> &isEnding) -> WebhookCall {
        return [send = open(isEnding), killed](const QJsonObject &event) {
            return *killed ? Result<WebhookResponse>(killedProcess()) : send(event);
        };
    };
    environment.webhooks = [webhook](const Settings &, const Clock &) { return QList{webhook}; };
}

/// Like a command over ssh, it goes on when Baton kills the hook.
HookExit MemorySite::runHook(const HookCommand &command)
{
    if (command.text == u"announce") {
        isInFailoverHook = true;
        VirtualTime::pass(failoverHookTime);
        isInFailoverHook = false;
        return {0};
    }
    const QStringList words = command.text.split(u' ');
    const HookRun run{words.first() == u"rebuild", words.at(1)};
    const Duration time = run.isRebuild ? 12s : 4s;
    hookStarts(run);
    hookRuns << run;
    runningHooks << run.host;
    VirtualTime::pass(time / 2);
    if (!run.isRebuild)
        m_world.servers.kill(run.host);
    VirtualTime::pass(time / 2);
    const MemoryServer donor = m_world.servers.state(words.last());
    const bool fails = run.isRebuild && (!donor.runs || donor.hangs || !m_world.servers.state(run.host).runs);
    if (!run.isRebuild)
        m_world.servers.start(run.host);
    else if (!fails)
        copy(run.host, words.last());
    runningHooks.removeOne(run.host);
    const int code = std::max(hookEnds(run), int(fails));
    return {command.mustStop() ? std::nullopt : std::optional(code)};
}

void MemorySite::copy(const QString &host, const QString &donor)
{
    const MemoryServer original = m_world.servers.state(donor);
    m_world.servers.with(host, [&](MemoryServer &copied) {
        copied.link = {};
        copied.log = original.log;
        copied.executed = original.executed;
        copied.purged = original.purged;
        copied.applied = original.lastLogged();
        copied.variables[u"read_only"_s] = u"ON"_s;
        if (!copied.isMariaDb()) // without auto.cnf it gets another one
            copied.uuid =
                u"%1-%2-0000-0000-000000000000"_s.arg(copied.uuid.left(8)).arg(++m_copies, 4, 10, QChar(u'0'));
    });
}

QStringList MemorySite::openAlerts() const
{
    QStringList open;
    for (const QJsonObject &event : pager.events().mid(m_resolvedEvents)) {
        const QString type = event[u"type"].toString();
        if (!type.startsWith(u"alert."))
            continue;
        const AlertKind *kind = alertKindOf(type);
        const bool isOfFleet = kind && kind->scope == AlertKind::Scope::Fleet; // any leader resolves it
        const QJsonValue data = event[u"data"];
        const QString subject =
            isOfFleet ? QString() : data[u"server"].toString(data[u"cluster"].toString(event[u"node"].toString()));
        const QString alert = u"%1 %2"_s.arg(type, subject.section(u':', 0, 0)).trimmed();
        open.removeAll(alert);
        if (data[u"status"] == u"firing"_s)
            open << alert;
    }
    open.sort();
    return open;
}

} // namespace baton::test

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/assessment/assess.h"
#include "model/assessment/preview.h"
#include "model/topology/skippedtransactions.h"
#include "server/usecases/explain/analysing.h"
#include "tests/support/loglines.h"
#include "tests/unit/service/memoryshop.h"
#include "tests/unit/service/policysite.h"
#include "tests/unit/service/printedadvice.h"

namespace baton::test {

using Qt::StringLiterals::operator""_s;

/// A site whose assessments and previews a test reads as short texts.
struct AssessedSite : PolicySite {
    using PolicySite::PolicySite;

    /// After some probes: the state of each cluster that is listed, and the code and the server of each problem.
    QString verdict()
    {
        VirtualTime::pass(20s);
        const Services &real = service->real;
        const Clusters clusters(real.watched, policy);
        const Analysing analysing(real.watched, clusters);
        const NodeFacts node = real.backendSync.node();
        const QList<Explanation> all = explainFleet(fleetFactsOf(real.watched, node, policy));
        const QList<OpenItems> histories = *real.records.openItemsOf(all, policy.recoveryBlock);
        QStringList words;
        for (qsizetype i = 0; i < all.size(); ++i) {
            const Explanation one = *analysing.explain(all.at(i).cluster->name, node, policy);
            last = assess(all.at(i), histories.at(i));
            if (last != assess(one, real.records.openItemsOf({one}, policy.recoveryBlock)->first())
                || !real.assessments.all().contains(last))
                words << u"the list, the feed and the cluster differ"_s;
            words << toString(last.state());
            for (const ClusterProblem &problem : std::as_const(last.problems))
                words << u"%1 %2"_s.arg(problem.what.code(), problem.servers.value(0).host);
        }
        return words.join(u", ");
    }

    /// Runs the commands of the most urgent problem, and returns their errors.
    QString followAdvice() const
    {
        QString errors;
        for (const AdvisedCommand &command : last.problems.first().commands)
            errors += runPrinted(*service, command);
        return errors;
    }

    /// The danger of a change, and the problems that its preview announces.
    QString preview(const QString &command, const QString &server, const QString &destination = {}) const
    {
        const Result<Plan> plan = service->changes.preview(
            {command, {server, 3306}, destination.isEmpty() ? InstanceKey() : InstanceKey{destination, 3306}});
        if (!plan)
            return plan.error().message;
        const QJsonObject json = previewJson(*plan, *service->watch.fleet(), policy, world.clock.now());
        QStringList words{json[u"danger"][u"code"].toString(u"harmless"_s),
                          json[u"afterwards"][u"protection"][u"code"].toString()};
        for (const QJsonValue problem : json[u"afterwards"][u"problems"].toArray())
            words << problem[u"code"].toString();
        return words.join(u' ').simplified();
    }

    /// One of the faults that a command can end. It may be refused.
    void disturb(QRandomGenerator &random)
    {
        const QString host = world.hosts.at(1 + random.bounded(int(world.hosts.size()) - 1));
        switch (random.bounded(7)) {
        case 0: return stop(host);
        case 1: return servers.with(host, [](MemoryServer &server) { server.stopReplication(false, true); });
        case 2: return void(service->make(u"detach-replica-master-host"_s, host));
        case 3: return void(service->make(u"relocate"_s, host, u"b"_s));
        case 4: return void(service->real.marking.beginDowntime(u"dba"_s, {u"a"_s, 3306}, u"dba"_s, u"work"_s, 1h));
        case 5: return void(service->make(u"reset-replica"_s, host));
        default: return servers.kill(host);
        }
    }

    void stop(const QString &host)
    {
        servers.with(host, [](MemoryServer &server) { server.stopReplication(true, true); });
    }

    Assessment last;
};

} // namespace baton::test

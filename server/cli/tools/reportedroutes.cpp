// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/tools/reportedroutes.h"

#include "server/cli/verbs/service.h"

#include <QTextStream>

namespace baton {

using namespace Qt::StringLiterals;

static QJsonArray mastersOfService(const Arguments &arguments, const CliPorts &ports)
{
    QString discarded;
    QTextStream silent(&discarded);
    const Streams streams{silent, silent};
    verbs::Call call{*findCommand(u"readiness"_s), arguments, streams, ports, {silent, -1, false}};
    const Result<verbs::Service> service = verbs::Service::find(call);
    return service ? verbs::Service(*service).get(u"v2/masters"_s).valueOr({})[u"masters"].toArray() : QJsonArray();
}

ReportedRoutes reportedRoutes(const Arguments &arguments, const CliPorts &ports)
{
    return [&, masters = std::optional<QJsonArray>()](const QString &alias, const QString &destination) mutable {
        if (!masters)
            masters = mastersOfService(arguments, ports);
        for (const QJsonValue one : std::as_const(*masters)) {
            if (one[u"name"] == alias)
                return one[u"routes"][destination].toString();
        }
        return QString();
    };
}

} // namespace baton

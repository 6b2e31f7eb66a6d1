// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/format/openapi.h"
#include "server/api/router.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"
#include "tests/unit/api/servicefixture.h"

#include <QFile>
#include <QRegularExpression>
#include <QSet>

using namespace baton;
using namespace baton::test;

namespace {

/// Routes that do not exist on the API's port, with the reason.
const QMap<QString, QString> kNotServed = {
    {QStringLiteral("/debug/pprof"), QStringLiteral("profiles of another language's runtime")},
    {QStringLiteral("/api/submit-agent/"), QStringLiteral("on the agents' port")},
    {QStringLiteral("/api/host-attribute/"), QStringLiteral("on the agents' port")},
    {QStringLiteral("/api/agents-hosts"), QStringLiteral("on the agents' port")},
    {QStringLiteral("/api/agents-instances"), QStringLiteral("on the agents' port")},
    {QStringLiteral("/api/agent-ping"), QStringLiteral("on the agents' port")},
};

/// Routes that change something without a permission check in orchestrator; here they need the right to write.
const QSet<QString> kGuarded = {
    QStringLiteral("tag"),
    QStringLiteral("untag"),
    QStringLiteral("untag-all"),
    QStringLiteral("submit-masters-to-kv-stores"),
    QStringLiteral("snapshot-topologies"),
    QStringLiteral("raft-snapshot"),
};

/// Routes that only read, but need the right to write in orchestrator; here read access is enough.
const QSet<QString> kReadable = {
    QStringLiteral("cluster-pool-instances"),     QStringLiteral("heuristic-cluster-pool-instances"),
    QStringLiteral("heuristic-cluster-pool-lag"), QStringLiteral("bulk-instances"),
    QStringLiteral("bulk-promotion-rules"),
};

struct Route {
    QString method, path;
    bool passedOn = false;
    bool writes = false;
};

QList<Route> routes()
{
    QFile file(QStringLiteral(BATON_TEST_DATA "/api/routes.tsv"));
    QList<Route> rows;
    if (!file.open(QIODevice::ReadOnly))
        return rows;
    for (const QString &line : QString::fromUtf8(file.readAll()).split(u'\n', Qt::SkipEmptyParts)) {
        const QStringList cells = line.split(u'\t');
        if (!line.startsWith(u'#') && cells.size() == 4)
            rows.append({cells[0], cells[1], cells[2] == u"yes", cells[3] == u"write"});
    }
    return rows;
}

/// The path with values for its parameters.
QByteArray filled(const QString &path)
{
    QStringList parts = path.split(u'/');
    for (QString &part : parts) {
        if (part.startsWith(u':'))
            part = part.endsWith(u"ort") ? QStringLiteral("3301") : QStringLiteral("db1");
    }
    return parts.join(u'/').toUtf8();
}

bool isNotServed(const QString &path)
{
    return std::any_of(kNotServed.keyBegin(), kNotServed.keyEnd(),
                       [&path](const QString &each) { return path.startsWith(each); });
}

QString nameOf(const QString &path)
{
    return path.section(u'/', 2, 2);
}

} // namespace

class TstRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// Every route of orchestrator leads to an operation with the same right, or stands in the list of routes that are not served.
    void matches_data()
    {
        QTest::addColumn<QString>("path");
        QTest::addColumn<bool>("passedOn");
        QTest::addColumn<bool>("writes");
        const QList<Route> rows = routes();
        QVERIFY(rows.size() >= 300);
        for (const Route &row : rows) {
            const QString path = row.path == u"{StatusEndpoint}" ? QStringLiteral("/own/status") : row.path;
            QTest::newRow(qPrintable(row.method + u' ' + row.path)) << path << row.passedOn << row.writes;
        }
    }
    void matches()
    {
        QFETCH(QString, path);
        QFETCH(bool, passedOn);
        QFETCH(bool, writes);
        static const Router router(operations(), {}, {});
        static const Router ownStatus(operations(), {}, QStringLiteral("/own/status"));
        const auto match = (path == u"/own/status" ? ownStatus : router).match(filled(path));
        if (isNotServed(path)) {
            QVERIFY2(!match, "served after all: take it out of the list");
            return;
        }
        QVERIFY2(match, qPrintable(path));
        const Operation &operation = *match->operation;
        const bool isWrite = operation.right == Right::Write;
        QVERIFY2(isWrite == ((writes && !kReadable.contains(nameOf(path))) || kGuarded.contains(nameOf(path))),
                 operation.name.data());
        const bool isWeb = path.startsWith(u"/web") || path == u"/";
        if (!isWeb)
            QVERIFY2((operation.where == Where::Leader) == passedOn, operation.name.data());
    }

    /// Every operation in the catalogue has a handler: no path is answered with a 404 or as not being part of the service.
    void answersEveryPath()
    {
        ServiceFixture fixture;
        fixture.discovery.answer = [&](const InstanceKey &) { return ServerPtr(makeServer(fixture.clock, 3304)); };
        fixture.open = [](const InstanceKey &) { return std::make_unique<ScriptedSession>(); };
        fixture.markForEveryPath();
        for (const Operation &operation : operations()) {
            for (const std::string_view path : operation.paths) {
                const QByteArray asked = filled(QString::fromUtf8(path.data(), qsizetype(path.size())));
                const RawAnswer answer = fixture.ask("GET " + asked);
                QVERIFY2(answer.status != 0 && !answer.body.contains("404 page"), asked.constData());
                QVERIFY2(!answer.body.contains("is not part of this service"), asked.constData());
            }
        }
    }

    void printsItselfAsOpenApi()
    {
        ServiceFixture fixture([](HttpOptions &options) { options.urlPrefix = QStringLiteral("ha"); });
        const RawAnswer answer = fixture.get("/ha/api/openapi.json");
        QCOMPARE(answer.status, 200);
        const QJsonObject document = QJsonDocument::fromJson(answer.body).object();
        QCOMPARE(document[u"openapi"].toString(), QStringLiteral("3.0.3"));
        QCOMPARE(document[u"servers"][0][u"url"].toString(), QStringLiteral("/ha"));
        const QJsonObject paths = document[u"paths"].toObject();
        qsizetype expected = 0;
        for (const Operation &operation : operations())
            expected += qsizetype(operation.paths.size());
        QCOMPARE(paths.size(), expected);
        QSet<QString> ids;
        static const QRegularExpression placeholder(QStringLiteral("\\{(\\w+)\\}"));
        for (auto path = paths.begin(); path != paths.end(); ++path) {
            QStringList names;
            for (auto found = placeholder.globalMatch(path.key()); found.hasNext();)
                names.append(found.next().captured(1));
            const QJsonObject methods = path->toObject();
            QVERIFY(!methods.isEmpty());
            for (const QJsonValue &method : methods) {
                const QString id = method[u"operationId"].toString();
                QVERIFY2(!id.isEmpty() && !ids.contains(id), qPrintable(id));
                ids.insert(id);
                QVERIFY(!method[u"responses"].toObject().isEmpty());
                QStringList declared;
                for (const QJsonValue &parameter : method[u"parameters"].toArray()) {
                    QVERIFY(parameter[u"schema"].isObject());
                    if (parameter[u"in"] == QStringLiteral("path")) {
                        QVERIFY(parameter[u"required"].toBool());
                        declared.append(parameter[u"name"].toString());
                    }
                }
                QCOMPARE(declared, names);
            }
        }
        QVERIFY(paths[u"/api/discover/{host}/{port}"][u"post"].isObject());
        QVERIFY(paths[u"/api/clusters"][u"post"].isUndefined());
    }
};

BATON_TEST(TstRoutes)
#include "tst_routes.moc"

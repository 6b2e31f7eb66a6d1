// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/router.h"
#include "tests/support/testmain.h"

#include <QSet>

using namespace baton;

struct Pattern {
    const Operation *row;
    QList<QByteArray> segments;
};

/// Split once: it is asked for every path.
static const QList<Pattern> &patterns()
{
    static const QList<Pattern> all = [] {
        QList<Pattern> list;
        for (const Operation &row : operations()) {
            for (const std::string_view path : row.paths)
                list.append({&row, QByteArray(path.data(), qsizetype(path.size())).split('/')});
        }
        return list;
    }();
    return all;
}

/// Upstream's rule: the first row that has a matching path, compared segment by segment.
static const Operation *firstMatch(const QByteArray &path)
{
    const QList<QByteArray> asked = path.split('/');
    for (const auto &[row, segments] : patterns()) {
        bool matches = segments.size() == asked.size();
        for (qsizetype i = 0; matches && i < segments.size(); ++i)
            matches = segments[i].startsWith(':') ? !asked[i].isEmpty() : segments[i] == asked[i];
        if (matches)
            return row;
    }
    return nullptr;
}

class TstRouter : public QObject
{
    Q_OBJECT

    const Router m_router{operations(), {}, {}};

private Q_SLOTS:
    void everyPathIsUnique()
    {
        QCOMPARE(m_router.clashes(), QStringList());
        QSet<QByteArray> paths;
        QSet<QByteArray> names;
        QSet<int> ids;
        for (const Operation &row : operations()) {
            for (const std::string_view path : row.paths) {
                const QByteArray text(path.data(), qsizetype(path.size()));
                QVERIFY2(!paths.contains(text), text.constData());
                paths.insert(text);
            }
            const QByteArray name(row.name.data(), qsizetype(row.name.size()));
            QVERIFY2(!names.contains(name) && !ids.contains(int(row.id)), name.constData());
            names.insert(name);
            ids.insert(int(row.id));
            QVERIFY(!row.paths.empty() && !row.summary.empty() && !row.shape.empty());
        }
    }

    void everyIdHasARow()
    {
        for (int id = 0; id <= int(OperationId::TopologyTabulated); ++id)
            QCOMPARE(int(operation(OperationId(id)).id), id);
    }

    /// The tree answers as a list walked in order would, for every path that mixes the catalogue's words.
    void agreesWithFirstMatchWins()
    {
        // A word that no route has behind its first segment acts like "x" there.
        QSet<QByteArray> words{"x", "3306"}, laterWords = words;
        for (const auto &[row, segments] : patterns()) {
            for (qsizetype at = 0; at < segments.size(); ++at) {
                if (segments[at].isEmpty() || segments[at].startsWith(':'))
                    continue;
                words.insert(segments[at]);
                if (at > 2)
                    laterWords.insert(segments[at]);
            }
        }
        int found = 0;
        for (const QByteArray &a : words) {
            for (const QByteArray &b : laterWords) {
                for (const QByteArray &tail :
                     {QByteArray(), QByteArray("/x"), QByteArray("/id"), QByteArray("/x/3306")}) {
                    const QByteArray path = "/api/" + a + '/' + b + tail;
                    const auto match = m_router.match(path);
                    QCOMPARE(match ? match->operation : nullptr, firstMatch(path));
                    found += match ? 1 : 0;
                }
            }
        }
        QVERIFY(found > 100);
    }

    void matches_data()
    {
        QTest::addColumn<QByteArray>("path");
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("parameters");
        const auto row = [](const QByteArray &path, const char *name, const char *parameters = "") {
            QTest::newRow(path.constData()) << path << QString::fromLatin1(name) << QString::fromUtf8(parameters);
        };
        row("/api/clusters", "clusters");
        row("/api/clusters/", "clusters");
        row("/api/clusters//", "");
        row("//api/clusters", "");
        row("/api", "");
        row("/", "web");
        row("*", "");
        row("/API/clusters", "");
        row("/api/cluster/db1:3306", "cluster", "clusterHint=db1:3306");
        row("/api/cluster/alias/main", "cluster", "clusterAlias=main");
        row("/api/cluster/instance/db1/3306", "cluster", "host=db1 port=3306");
        row("/api/cluster/alias", "cluster", "clusterHint=alias");
        row("/api/topology/a%20b", "topology", "clusterHint=a b");
        row("/api/topology/a+b", "topology", "clusterHint=a+b");
        row("/api/topology/%C3%A9", "topology", "clusterHint=é");
        row("/api/topology/a%2Fb", "topology", "clusterHint=a/b");
        row("/api/topology/a%2fb/3306", "topology", "host=a/b port=3306");
        row("/api/topology/%2F", "topology", "clusterHint=/");
        row("/api/topology/a%252Fb", "topology", "clusterHint=a%2Fb");
        row("/api/topology/a%3Fb", "topology", "clusterHint=a?b");
        row("/api/topology/a%23b", "topology", "clusterHint=a#b");
        row("/api/topology%2Fa", "");
        row("/api%2Fclusters", "");
        row("/api/begin-downtime/db1/3306/me%2Fus/disk%201%2F2/1h", "begin-downtime",
            "host=db1 port=3306 owner=me/us reason=disk 1/2 duration=1h");
        row("/api/topology/", "");
        row("/api/topology//3306", "");
        row("/api/%63lusters", "clusters");
        row("/api/audit-recovery/uid/1:abc", "audit-recovery", "uid=1:abc");
        row("/api/audit-recovery/7", "audit-recovery", "page=7");
        row("/api/audit-recovery/cluster/c/2", "audit-recovery", "clusterName=c page=2");
        row("/api/instance/2001:db8::1/3306", "instance", "host=2001:db8::1 port=3306");
        row("/api/v2/feed", "feed");
        row("/api/status", "health");
    }
    void matches()
    {
        QFETCH(QByteArray, path);
        const auto match = m_router.match(path);
        QString name;
        QStringList parameters;
        if (match) {
            name = QString::fromUtf8(match->operation->name.data(), qsizetype(match->operation->name.size()));
            for (const auto &[key, value] : match->parameters)
                parameters.append(QString::fromUtf8(key.data(), qsizetype(key.size())) + u'=' + value);
        }
        QTEST(name, "name");
        QTEST(parameters.join(u' '), "parameters");
    }

    void putsThePrefixInFront_data()
    {
        QTest::addColumn<QString>("prefix");
        QTest::newRow("plain") << QStringLiteral("ha/baton");
        QTest::newRow("slashes") << QStringLiteral("//ha/baton/");
    }
    void putsThePrefixInFront()
    {
        QFETCH(QString, prefix);
        const Router router(operations(), prefix, QStringLiteral("/alive"));
        QVERIFY(router.match("/ha/baton/api/clusters"));
        QVERIFY(!router.match("/api/clusters"));
        QVERIFY(router.match("/alive")); // verbatim, without prefix
        QVERIFY(!router.match("/ha/baton/api/status"));
        QVERIFY(router.match("/ha/baton/api/health"));
    }
};

BATON_TEST(TstRouter)
#include "tst_router.moc"

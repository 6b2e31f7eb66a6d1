// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/json/detailsjson.h"
#include "tests/support/testmain.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace baton;

static QJsonObject told(const Instance &instance)
{
    JsonWriter out;
    writeDetails(out, instance);
    return QJsonDocument::fromJson(out.take()).object();
}

class TstDetails : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void ofMostServersThereIsLittleToAdd()
    {
        Instance instance;
        instance.replication.channel = QStringLiteral("side");
        QCOMPARE(told(instance).keys(),
                 (QStringList{QStringLiteral("ioErrorNumber"), QStringLiteral("sqlErrorNumber"),
                              QStringLiteral("superReadOnly")}));
    }

    void allChannelsAreTold()
    {
        Instance instance;
        instance.replication.master = {QStringLiteral("db1"), 3306};
        Replication side;
        side.channel = QStringLiteral("side");
        side.master = {QStringLiteral("db9"), 3309};
        side.ioThread = ThreadState::Other;
        side.sqlThread = ThreadState::Running;
        side.executed = {QStringLiteral("bin.000007"), 120};
        side.secondsBehindMaster = 3;
        side.lastIoErrno = 2003;
        side.lastIoError = QStringLiteral("no way");
        instance.otherChannels = {side};
        const QJsonArray channels = told(instance)[u"channels"].toArray();
        QCOMPARE(channels.size(), 2);
        QCOMPARE(channels[0][u"placesInTree"].toBool(), true);
        QCOMPARE(channels[0][u"master"][u"Hostname"].toString(), QStringLiteral("db1"));
        const QJsonObject other = channels[1].toObject();
        QCOMPARE(other[u"name"].toString(), QStringLiteral("side"));
        QCOMPARE(other[u"placesInTree"].toBool(), false);
        QCOMPARE(other[u"master"][u"Port"].toInt(), 3309);
        QCOMPARE(other[u"ioThreadState"].toInt(), 2);
        QCOMPARE(other[u"sqlThreadState"].toInt(), 1);
        QCOMPARE(other[u"executed"][u"LogPos"].toInt(), 120);
        QCOMPARE(other[u"secondsBehindMaster"][u"Int64"].toInt(), 3);
        QCOMPARE(other[u"ioErrorNumber"].toInt(), 2003);
        QCOMPARE(other[u"ioError"].toString(), QStringLiteral("no way"));
    }

    void aMemberTellsWhomItSees()
    {
        Instance instance;
        instance.group.view = {{{QStringLiteral("g1"), 3306}, {}, QStringLiteral("ONLINE"), QStringLiteral("PRIMARY")}};
        const QJsonArray view = told(instance)[u"groupView"].toArray();
        QCOMPARE(view.size(), 1);
        QCOMPARE(view[0][u"key"][u"Hostname"].toString(), QStringLiteral("g1"));
        QCOMPARE(view[0][u"state"].toString() + view[0][u"role"].toString(), QStringLiteral("ONLINEPRIMARY"));
    }
};

BATON_TEST(TstDetails)

#include "tst_details.moc"

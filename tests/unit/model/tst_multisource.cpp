// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/multisource.h"
#include "tests/support/testmain.h"

using namespace baton;

namespace {

Replication channel(const char *name, const char *master)
{
    Replication made;
    made.channel = QString::fromLatin1(name);
    made.master = {QString::fromLatin1(master), 3306};
    return made;
}

} // namespace

class TstMultiSource : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void whoReadsFromOneMasterIsNotSpokenOf()
    {
        Instance instance;
        instance.replication = channel("side", "db9");
        QCOMPARE(describeSources(instance), QString());
    }

    void everyChannelIsNamedAndTheOneThatPlaces()
    {
        Instance instance;
        instance.key = {QStringLiteral("db3"), 3306};
        instance.replication = channel("", "db1");
        instance.otherChannels = {channel("east", "db8"), channel("side", "db9")};
        QCOMPARE(describeSources(instance),
                 QStringLiteral("db3:3306 replicates from several masters: the default channel (db1:3306) places it in "
                                "its tree, not so channel \"east\" (db8:3306), channel \"side\" (db9:3306)"));
    }

    void withoutADefaultChannelItSaysWhyThisOne()
    {
        Instance instance;
        instance.key = {QStringLiteral("db3"), 3306};
        instance.replication = channel("east", "db8");
        instance.otherChannels = {channel("side", "db9")};
        QCOMPARE(describeSources(instance),
                 QStringLiteral("db3:3306 replicates from several masters: channel \"east\" (db8:3306), the first by "
                                "name, since there is no default channel, places it in its tree, not so channel "
                                "\"side\" (db9:3306)"));
    }
};

BATON_TEST(TstMultiSource)

#include "tst_multisource.moc"

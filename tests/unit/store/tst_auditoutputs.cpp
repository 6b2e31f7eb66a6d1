// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/config/settings.h"
#include "server/core/log.h"
#include "server/store/tables/audittable.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;

class TstAuditOutputs : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { qputenv("TZ", "UTC"); }
    void aLineHasUpstreamsFields();
    void theFileIsAppendedTo();
    void syslogIsTold();
    void theTableIsOneOfThem();
    void theSettingsChoose();
    void aFileThatCannotBeWrittenHindersNothing();
};

static AuditEntry entry()
{
    return {0,
            at(0),
            QStringLiteral("begin-downtime"),
            {QStringLiteral("db1"), 3306},
            QStringLiteral("db1:3306"),
            QStringLiteral("by\tme")};
}

void TstAuditOutputs::aLineHasUpstreamsFields()
{
    QCOMPARE(auditLine(entry()), QStringLiteral("2026-03-01 12:00:00\tbegin-downtime\tdb1\t3306\t[db1:3306]\tby me\t"));
}

void TstAuditOutputs::theFileIsAppendedTo()
{
    TempStore store;
    AuditTable table(store.db());
    const QString name = store.folder.filePath(QStringLiteral("audit.log"));
    store.db().setAuditOutputs({true, name, {}});
    QVERIFY(table.add(entry()).ok());
    QVERIFY(table.add(entry()).ok());
    QFile file(name);
    QVERIFY(file.open(QIODevice::ReadOnly));
    QCOMPARE(file.readAll(), (auditLine(entry()) + u'\n').repeated(2).toUtf8());
    QCOMPARE(table.list(0)->size(), 2);
}

void TstAuditOutputs::syslogIsTold()
{
    TempStore store;
    QStringList lines;
    store.db().setAuditOutputs({true, {}, [&](const QString &line) { lines.append(line); }});
    QVERIFY(AuditTable(store.db()).add(entry()).ok());
    QCOMPARE(lines, QStringList{auditLine(entry())});
}

void TstAuditOutputs::theTableIsOneOfThem()
{
    TempStore store;
    AuditTable table(store.db());
    store.db().setAuditOutputs({false, {}, {}});
    QVERIFY(table.add(entry()).ok());
    QCOMPARE(table.list(0)->size(), 0);
    store.db().setAuditOutputs({true, {}, {}});
    QVERIFY(table.add(entry()).ok());
    QCOMPARE(table.list(0)->size(), 1);
}

void TstAuditOutputs::theSettingsChoose()
{
    Settings settings;
    QVERIFY(!auditOutputs(settings).backend && !auditOutputs(settings).syslog); // upstream's defaults
    settings.auditToBackendDb = true;
    settings.auditToSyslog = true;
    settings.auditLogFile = QStringLiteral("/var/log/audit.log");
    const AuditOutputs outputs = auditOutputs(settings);
    QVERIFY(outputs.backend && outputs.syslog);
    QCOMPARE(outputs.file, settings.auditLogFile);
}

void TstAuditOutputs::aFileThatCannotBeWrittenHindersNothing()
{
    TempStore store;
    QStringList logged;
    setLogSink([&](LogLevel, const QString &text) { logged.append(text); });
    store.db().setAuditOutputs({true, QStringLiteral("/no/such/folder/audit.log"), {}});
    const Status added = AuditTable(store.db()).add(entry());
    setLogSink({});
    QVERIFY(added.ok());
    QCOMPARE(logged.size(), 1);
    QVERIFY2(logged.first().contains(u"/no/such/folder/audit.log"), qPrintable(logged.first()));
}

BATON_TEST(TstAuditOutputs)
#include "tst_auditoutputs.moc"

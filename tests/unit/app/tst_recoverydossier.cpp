// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/session/recoverydossier.h"
#include "tests/support/answeringservice.h"
#include "tests/support/testmain.h"
#include "tests/unit/app/messages.h"
#include "tests/unit/app/testconsole.h"

#include <QStandardPaths>

using namespace baton;
using namespace baton::test;

static QByteArray told();

class TstRecoveryDossier : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init()
    {
        QStandardPaths::setTestModeEnabled(true);
        m_console.reset();
        m_console = std::make_unique<TestConsole>();
        m_dossier = m_console->make("RecoveryDossier {}");
        m_service = std::make_unique<AnsweringService>();
        m_service->answer = told();
        m_console->session.connectTo(m_service->address(), {}, {});
    }

    void everythingThatIsRecorded()
    {
        RecoveryDossier &dossier = asked();
        QVERIFY2(m_service->request.contains("GET /api/v2/recovery/7%3Aa HTTP/1.1"), m_service->request.constData());
        QCOMPARE(dossier.log(), QStringList(words("Witness b:3306")));
        const QVariantMap second = dossier.steps().at(1).toMap();
        QCOMPARE(second[words("otherKey")].toString(), words("a:3306"));
        QCOMPARE(second[words("afterMs")].toInt(), 40);
        QCOMPARE(second[words("tookMs")].toInt(), 60);
    }

    void aRefusalIsTold()
    {
        m_service->status = "404 Not Found";
        m_service->answer = R"({"Code":"ERROR","Message":"no recovery 7:a"})";
        RecoveryDossier &dossier = asked();
        QCOMPARE(dossier.message(), words("no recovery 7:a"));
        QVERIFY(dossier.refusal() != int(ui::Refusal::None) && dossier.steps().isEmpty());
    }

    void itIsTakenAlong()
    {
        RecoveryDossier &dossier = asked();
        dossier.saveJson(words("one.json"));
        QVERIFY2(dossier.saveError().isEmpty(), qPrintable(dossier.saveError()));
        QVERIFY(contentOf(dossier.saved()).contains(R"("UID": "7:a")"));
        dossier.saveCsv(words("one.csv"), {QStringList{words("Step"), words("=all, \"applied\"")}});
        QCOMPARE(contentOf(dossier.saved()), QByteArray("\xEF\xBB\xBF\"Step\",\"'=all, \"\"applied\"\"\"\r\n"));
        dossier.saveCsv(words("one.csv"), {QStringList{words("\t=1"), words("\r=2"), words(" =3")}});
        QCOMPARE(contentOf(dossier.saved()), QByteArray("\xEF\xBB\xBF\"'\t=1\",\"'\r=2\",\"' =3\"\r\n"));
        dossier.saveReport(words("one.html"), words("a & b"), {words("fact")}, {QStringList(words("<ok>"))});
        const QByteArray html = contentOf(dossier.saved());
        QVERIFY2(html.contains("<h1>a &amp; b</h1>") && html.contains("<th>&lt;ok&gt;</th>")
                     && html.contains("Witness"),
                 html.constData());
        dossier.saveJson(words("no such folder/one.json"));
        QVERIFY(dossier.saved().isEmpty() && dossier.saveError().contains(u"no such folder"));
    }

private:
    RecoveryDossier &asked()
    {
        auto &dossier = *qobject_cast<RecoveryDossier *>(m_dossier.get());
        dossier.ask(words("7:a"));
        if (!test::waitUntil([&] { return !dossier.asking(); }))
            qFatal("no response");
        return dossier;
    }
    static QByteArray contentOf(const QString &name)
    {
        QFile file(name);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    std::unique_ptr<AnsweringService> m_service;
    std::unique_ptr<TestConsole> m_console;
    std::unique_ptr<QObject> m_dossier;
};

BATON_TEST(TstRecoveryDossier)
#include "tst_recoverydossier.moc"

// Below the class: moc does not read past it.
static QByteArray told()
{
    return R"({"recovery":{"UID":"7:a"},"plan":null,
    "steps":[{"id":1,"kind":"drain","target":{"Hostname":"a","Port":3306},"other":null,"state":"done","outcome":"=all, \"applied\"",
              "startedAt":"2026-01-01T10:00:00.100Z","tookUs":2400},
             {"id":2,"kind":"point-to","target":{"Hostname":"b","Port":3306},"other":{"Hostname":"a","Port":3306},"state":"done",
              "outcome":"<ok>","startedAt":"2026-01-01T10:00:00.140Z","tookUs":60000}],
    "audit":[{"Message":"Witness b:3306"}]})";
}

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/qml/bench.h"

#include "app/demo/demofeed.h"
#include "app/demo/demomessages.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QJsonObject>
#include <QXmlStreamReader>

namespace baton {

namespace {

constexpr qint64 kQuietMs = 1000;

/// A server of the large cluster.
InstanceKey big(int number)
{
    return DemoFleet::keyOf(QStringLiteral("big-%1.big.example").arg(number, 4, 10, QChar(u'0')));
}

} // namespace

Bench::Bench(QQmlEngine &engine)
    : m_settings(m_folder.filePath(QStringLiteral("console.ini")), QSettings::IniFormat)
    , m_console(m_settings)
    , m_engine(engine)
{
    m_console.attachTo(engine);
    QFile folders(m_folder.filePath(QStringLiteral("user-dirs.dirs")));
    if (folders.open(QIODevice::WriteOnly))
        folders.write("XDG_DOWNLOAD_DIR=\"" + m_folder.path().toUtf8() + "\"\n");
    qputenv("XDG_CONFIG_HOME", m_folder.path().toUtf8());
}

Bench::~Bench()
{
    QCoreApplication::removeTranslator(&m_pseudo);
}

void Bench::playDemo()
{
    playDemoTo(kQuietMs);
}

void Bench::playDemoTo(double elapsedMs)
{
    m_console.session.tryDemo();
    auto feed = std::make_unique<DemoFeed>([this](const QByteArray &message) { return m_console.store.take(message); },
                                           [this] { return m_console.store.now(); });
    DemoFeed *demo = feed.get();
    m_feed = demo;
    m_console.session.play(std::move(feed));
    demo->standAt(qint64(elapsedMs));
    m_console.store.flush();
}

void Bench::playServed()
{
    m_service.answer = R"({"Code":"OK","Message":""})";
    m_service.others.clear();
    m_service.silent = false;
    m_console.session.connectTo(m_service.address(), {}, {});
    const LocalMs begin = m_console.store.now();
    m_served = std::make_unique<DemoScript>(begin, Wall(std::chrono::milliseconds(begin)));
    m_served->setAssesses(false); // a test sends those that it needs
    for (const QByteArray &message : m_served->opening())
        m_console.store.take(message);
    auto feed = std::make_unique<ScriptedFeed>();
    m_feed = feed.get();
    m_console.session.play(std::move(feed));
    playOn(kQuietMs);
    m_service.request.clear();
}

void Bench::answerTo(const QString &part, const QString &answer)
{
    if (answer.isEmpty())
        m_service.others.remove(part.toUtf8());
    else
        m_service.others.insert(part.toUtf8(), answer.toUtf8());
}

QStringList Bench::asked() const
{
    QStringList paths;
    for (const QByteArray &line : m_service.request.split('\n')) {
        if (line.startsWith("POST "))
            paths << QString::fromUtf8(line.split(' ').at(1));
    }
    return paths;
}

void Bench::playOn(double elapsedMs)
{
    if (auto *demo = qobject_cast<DemoFeed *>(m_feed.data())) {
        demo->standAt(qint64(elapsedMs));
    } else if (m_served) {
        for (const QByteArray &message : m_served->advanceTo(qint64(elapsedMs)))
            m_console.store.take(message);
    }
    m_console.store.flush();
}

void Bench::playOnWithoutFailure(double elapsedMs)
{
    qobject_cast<DemoFeed *>(m_feed.data())->standAt(qint64(elapsedMs), true);
    m_console.store.flush();
}

void Bench::playSnapshot(const QByteArray &snapshot)
{
    m_console.session.disconnectNow();
    m_console.store.take(snapshot);
    auto feed = std::make_unique<ScriptedFeed>();
    m_feed = feed.get();
    m_console.session.play(std::move(feed));
}

void Bench::playLarge(int servers)
{
    const Wall wall{std::chrono::milliseconds(m_console.store.now())};
    const Mono now{1h};
    const DemoFleet small = makeDemoFleet(now, wall);
    m_large = {};
    m_large.groups << DemoFleet::Group{QStringLiteral("big"), QStringLiteral("big.db.example"), big(1).toString()};
    for (int i = 1; i <= servers; ++i) {
        Server server = small.servers.value(
            DemoFleet::keyOf(i == 1 ? QStringLiteral("db-03.shop.example") : QStringLiteral("db-12.shop.example")));
        server.instance.key = big(i);
        server.instance.alias = big(i).host.section(u'.', 0, 0);
        server.instance.serverId = quint32(i);
        server.clusterName = big(1).toString();
        if (i > 1)
            server.instance.replication.master = big(i <= 41 ? 1 : i % 40 + 2);
        server.depth = i == 1 ? 0 : i <= 41 ? 1 : 2;
        m_large.servers.insert(big(i), server);
    }
    m_messages = DemoMessages(2);
    m_messages.setTime(now, wall);
    playSnapshot(m_messages.snapshot(m_large, {}, {}));
}

void Bench::changeLarge(int number)
{
    Server &server = m_large.servers[big(number)];
    server.instance.lagSeconds = server.instance.lagSeconds.value_or(0) == 0 ? 45 : 0;
    m_console.store.take(m_messages.instanceChanged(server));
}

void Bench::playMany(int clusters, int replicas)
{
    const Wall wall{std::chrono::milliseconds(m_console.store.now())};
    const Mono now{1h};
    const DemoFleet small = makeDemoFleet(now, wall);
    DemoFleet fleet;
    for (int c = 1; c <= clusters; ++c) {
        const QString alias = QStringLiteral("c%1").arg(c, 3, 10, QChar(u'0'));
        const InstanceKey master = DemoFleet::keyOf(alias + QStringLiteral("-00.many.example"));
        fleet.groups << DemoFleet::Group{alias, alias + QStringLiteral(".db.example"), master.toString()};
        for (int i = 0; i <= replicas; ++i) {
            Server server = small.servers.value(DemoFleet::keyOf(i == 0 ? QStringLiteral("ses-1.sessions.example")
                                                                        : QStringLiteral("ses-3.sessions.example")));
            server.instance.key =
                DemoFleet::keyOf(QStringLiteral("%1-%2.many.example").arg(alias).arg(i, 2, 10, QChar(u'0')));
            server.instance.alias = server.instance.key.host.section(u'.', 0, 0);
            server.clusterName = master.toString();
            if (i > 0)
                server.instance.replication.master = master;
            fleet.servers.insert(server.instance.key, server);
        }
    }
    DemoMessages messages(3);
    messages.setTime(now, wall);
    playSnapshot(messages.snapshot(fleet, {}, {}));
}

void Bench::playNothing()
{
    const QJsonObject nothing{{QStringLiteral("type"), QStringLiteral("snapshot")},
                              {QStringLiteral("seq"), QStringLiteral("1:0")}};
    playSnapshot(QJsonDocument(nothing).toJson());
}

void Bench::tell(const QString &kind, const QVariantMap &members)
{
    const FleetState &state = m_console.store.state();
    QJsonObject message = QJsonObject::fromVariantMap(members);
    message[u"type"] = QStringLiteral("change");
    message[u"seq"] = QStringLiteral("%1:%2").arg(state.epoch).arg(state.sequence + 1);
    message[u"kind"] = kind;
    m_console.store.take(QJsonDocument(message).toJson());
    m_console.store.flush();
}

void Bench::lose()
{
    if (m_feed)
        Q_EMIT m_feed->lost(ui::SessionError::Lost, QStringLiteral("the test pulled the plug"), 5000);
}

void Bench::settle()
{
    m_console.store.flush();
}

static QByteArray bytesOf(const QString &name)
{
    QFile file(name);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

QStringList Bench::textsOfSvg(const QString &file) const
{
    QXmlStreamReader svg(bytesOf(file));
    QStringList texts;
    while (!svg.atEnd()) {
        if (svg.readNext() == QXmlStreamReader::StartElement && svg.name() == u"text")
            texts << svg.readElementText();
    }
    return svg.hasError() ? QStringList() : texts;
}

int Bench::pagesOfPdf(const QString &file) const
{
    return int(bytesOf(file).count("/Type /Page\n"));
}

void Bench::speakPseudo(bool on)
{
    if (on)
        QCoreApplication::installTranslator(&m_pseudo);
    else
        QCoreApplication::removeTranslator(&m_pseudo);
    m_engine.retranslate();
}

} // namespace baton

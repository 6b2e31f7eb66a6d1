// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "app/console.h"
#include "app/demo/demoscript.h"
#include "tests/qml/longertexts.h"
#include "tests/support/answeringservice.h"

#include <QPointer>
#include <QQmlEngine>
#include <QTemporaryDir>

namespace baton {

/// A feed that does what a test says.
class ScriptedFeed final : public Feed
{
    Q_OBJECT

public:
    using Feed::Feed;
    void start() override { Q_EMIT live(); }
    void retryNow() override { Q_EMIT live(); }
};

/// What the QML tests need besides the console's own types, as `Bench` in QML. Models, session and demo fleet are the real ones.
class Bench final : public QObject
{
    Q_OBJECT

public:
    explicit Bench(QQmlEngine &engine);
    ~Bench() override;

    /// Plays the demo fleet up to a quiet moment and holds it there.
    Q_INVOKABLE void playDemo();
    /// The moment of the demo fleet, in milliseconds from its beginning.
    Q_INVOKABLE void playDemoTo(double elapsedMs);
    /// The same fleet, with a service that says yes to everything.
    Q_INVOKABLE void playServed();
    /// The service's answer to requests whose path contains `part`, from now on; without it the service says yes.
    Q_INVOKABLE void answerTo(const QString &part, const QString &answer);
    /// The service responds to nothing until the next playServed().
    Q_INVOKABLE void holdAnswers() { m_service.silent = true; }
    /// The paths of the changes that the console asked for.
    Q_INVOKABLE QStringList asked() const;
    /// Goes on to a later moment of the demo fleet that plays.
    Q_INVOKABLE void playOn(double elapsedMs);
    /// The same, but the demo's script does not let its master die.
    Q_INVOKABLE void playOnWithoutFailure(double elapsedMs);
    /// One cluster of so many servers, in three generations, as a service would tell it; `big-0001.big.example:3306` is its
    /// master.
    Q_INVOKABLE void playLarge(int servers);
    /// One server of that cluster has another lag, as a service would tell it.
    void changeLarge(int number);
    /// `clusters` clusters, each with `replicas` replicas of one master, all well.
    Q_INVOKABLE void playMany(int clusters, int replicas);
    /// A service that knows no server yet.
    Q_INVOKABLE void playNothing();
    /// Adds a change to the playing feed, in the feed's words. The feed cannot go on after it.
    Q_INVOKABLE void tell(const QString &kind, const QVariantMap &members);
    /// The feed breaks.
    Q_INVOKABLE void lose();
    /// The models hear at once of what came.
    Q_INVOKABLE void settle();
    Q_INVOKABLE void speakPseudo(bool on);
    /// The texts of an SVG file; none if it is not well-formed.
    Q_INVOKABLE QStringList textsOfSvg(const QString &file) const;
    Q_INVOKABLE int pagesOfPdf(const QString &file) const;

private:
    void playSnapshot(const QByteArray &snapshot);

    QTemporaryDir m_folder;
    QSettings m_settings;
    Console m_console;
    LongerTexts m_pseudo;
    DemoFleet m_large;
    DemoMessages m_messages{2};
    QQmlEngine &m_engine;
    QPointer<Feed> m_feed;
    test::AnsweringService m_service;
    std::unique_ptr<DemoScript> m_served; ///< what playServed() plays
};

} // namespace baton

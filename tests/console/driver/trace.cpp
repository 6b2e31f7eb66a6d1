// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/console/driver/trace.h"

#include <QCoreApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QQmlComponent>
#include <QQmlEngine>
#include <QQmlExpression>
#include <QQuickItem>
#include <QQuickWindow>
#include <cstdio>
#include <memory>
#include <unistd.h>

namespace baton {

/// A singleton of Baton.Ui, as the window sees it.
static QObject &singleton(QQuickWindow &window, const QString &name)
{
    return *QQmlExpression(qmlContext(&window), &window, name).evaluate().value<QObject *>();
}

Trace::Trace(QQuickWindow &window, Console &console)
    : QObject(&window)
    , m_window(window)
    , m_console(console)
    , m_navigation(singleton(window, QStringLiteral("Navigation")))
    , m_theme(singleton(window, QStringLiteral("Theme")))
    , m_input(STDIN_FILENO, QSocketNotifier::Read)
{
    // frameSwapped comes after the frame is on the screen, and may come from the render thread.
    connect(&window, &QQuickWindow::frameSwapped, this, &Trace::look, Qt::QueuedConnection);
    connect(&console.session, &Session::stateChanged, &window, &QQuickWindow::update);
    connect(&m_input, &QSocketNotifier::activated, this, &Trace::readCommands);
}

/// The properties of a server's item that say how it is drawn.
static QJsonObject serverOf(const QQuickItem &item)
{
    QJsonObject server{{QStringLiteral("x"), qRound(item.x())}, {QStringLiteral("y"), qRound(item.y())}};
    for (const char *name :
         {"role", "state", "severity", "title", "stateText", "measure", "downtimed", "lostInRecovery"}) {
        if (const QVariant value = item.property(name); value.isValid())
            server.insert(QLatin1StringView(name), QJsonValue::fromVariant(value));
    }
    return server;
}

void Trace::collect(const QQuickItem &item, Seen &seen) const
{
    const QString name = item.objectName();
    if (name == u"takeoverBanner" && item.property("active").toBool()) // also when it is folded behind a problem
        seen.takeover = item.property("text").toString();
    if (!item.isVisible() || item.opacity() == 0)
        return;
    if (std::any_of(m_watched.cbegin(), m_watched.cend(), [&name](const QString &one) { return name.startsWith(one); }))
        seen.watched.insert(name, item.property("text").toString());
    if (name.startsWith(u"server:"))
        seen.servers.insert(name.mid(7), serverOf(item));
    else if (name.startsWith(u"cluster:"))
        seen.clusters << name.mid(8);
    else if (const auto *change = item.property("shown").value<QObject *>(); name == u"planSheet" && change)
        seen.plan = {{QStringLiteral("state"), change->property("state").toInt()},
                     {QStringLiteral("message"), change->property("message").toString()},
                     {QStringLiteral("undoable"), change->property("undoable").toBool()},
                     {QStringLiteral("nameToType"), change->property("nameToType").toString()}};
    else if (name == u"recoverySwitch")
        seen.held = item.property("iconName").toString() == u"gate";
    else if (name == u"problemsButton")
        seen.verdict = item.property("text").toString();
    else if (name == u"nodeBanner")
        seen.node = item.property("text").toString();
    else if (name == u"dialogTitle")
        seen.dialog = item.property("text").toString();
    else if (const QVariant code = item.property("code"); name.endsWith(u"Error") && code.isValid())
        seen.errors << code.toString();
    for (const QQuickItem *child : item.childItems())
        collect(*child, seen);
}

QJsonObject Trace::drawn() const
{
    Seen seen;
    collect(*m_window.contentItem(), seen);
    return {
        {QStringLiteral("dark"), m_theme.property("dark").toBool()},
        {QStringLiteral("width"), m_window.contentItem()->width()},
        {QStringLiteral("session"), m_console.session.state()},
        {QStringLiteral("page"), m_navigation.property("page").toString()},
        {QStringLiteral("cluster"), m_navigation.property("cluster").toString()},
        {QStringLiteral("held"), seen.held},
        {QStringLiteral("problems"), m_console.session.problemCount()},
        {QStringLiteral("verdict"), seen.verdict},
        {QStringLiteral("takeover"), seen.takeover},
        {QStringLiteral("node"), seen.node},
        {QStringLiteral("servers"), seen.servers},
        {QStringLiteral("clusters"), seen.clusters},
        {QStringLiteral("errors"), seen.errors},
        {QStringLiteral("plan"), seen.plan},
        {QStringLiteral("dialog"), seen.dialog},
        {QStringLiteral("watched"), seen.watched},
        {QStringLiteral("atLeader"), m_console.session.isLeader()},
    };
}

void Trace::look()
{
    const QJsonObject line = drawn();
    const QByteArray text = QJsonDocument(line).toJson(QJsonDocument::Compact);
    if (std::exchange(m_last, text) != text)
        print(line);
}

void Trace::print(const QJsonObject &line)
{
    const QByteArray text = QJsonDocument(line).toJson(QJsonDocument::Compact);
    std::fprintf(stdout, "%s\n", text.constData());
    std::fflush(stdout);
}

void Trace::readCommands()
{
    char chunk[4096];
    const ssize_t got = ::read(STDIN_FILENO, chunk, sizeof chunk);
    if (got <= 0) { // the steering process has closed the pipe
        m_input.setEnabled(false);
        QCoreApplication::quit();
        return;
    }
    m_unread.append(chunk, qsizetype(got));
    for (qsizetype end = m_unread.indexOf('\n'); end >= 0; end = m_unread.indexOf('\n')) {
        const QString line = QString::fromUtf8(m_unread.first(end)).trimmed();
        m_unread.remove(0, end + 1);
        obey(line.section(u' ', 0, 0), line.section(u' ', 1));
    }
}

/// The item of this name that is on the screen; null for none.
static QQuickItem *named(QQuickItem &item, const QString &name)
{
    if (!item.isVisible())
        return nullptr;
    if (item.objectName() == name)
        return &item;
    for (QQuickItem *child : item.childItems()) {
        if (QQuickItem *found = named(*child, name))
            return found;
    }
    return nullptr;
}

/// Types into a field, or presses a button, that is on the screen.
void Trace::touch(const QString &command, const QString &name, const QString &text)
{
    QQuickItem *item = named(*m_window.contentItem(), name);
    if (!item)
        print({{QStringLiteral("error"), QStringLiteral("there is no \"%1\" on the screen").arg(name)}});
    else if (command == u"type")
        item->setProperty("text", text);
    else
        QMetaObject::invokeMethod( // sends its signal: Qt 6.4 has no click()
            item, item->metaObject()->indexOfSignal("triggered()") < 0 ? "clicked" : "triggered");
}

/// Prints where the centre of an item is in the window.
void Trace::locate(const QString &name)
{
    QJsonArray place;
    if (const QQuickItem *item = named(*m_window.contentItem(), name)) {
        const QPointF centre = item->mapToScene(item->boundingRect().center());
        place = {centre.x(), centre.y()};
    }
    print({{QStringLiteral("where"), name}, {QStringLiteral("place"), place}});
}

/// `action` is `down`, `move` or `up`.
void Trace::mouse(const QString &action, const QPointF &at)
{
    const bool moves = action == u"move";
    if (!moves)
        m_held = action == u"down" ? Qt::LeftButton : Qt::NoButton;
    const QEvent::Type change = m_held == Qt::NoButton ? QEvent::MouseButtonRelease : QEvent::MouseButtonPress;
    QMouseEvent event(moves ? QEvent::MouseMove : change, at, m_window.mapToGlobal(at),
                      moves ? Qt::NoButton : Qt::LeftButton, m_held, Qt::NoModifier);
    QCoreApplication::sendEvent(&m_window, &event);
}

/// Prints the texts that cannot be read.
void Trace::checkTexts()
{
    QQmlComponent component(qmlEngine(&m_window), QUrl(QStringLiteral("qrc:/TextCheck.qml")));
    const std::unique_ptr<QObject> check(
        component.createWithInitialProperties({{QStringLiteral("window"), QVariant::fromValue(&m_window)}}));
    QVariant faults;
    if (!check || !QMetaObject::invokeMethod(check.get(), "faults", Q_RETURN_ARG(QVariant, faults))
        || !faults.isValid())
        faults = QStringList{QStringLiteral("the check did not run: ") + component.errorString()};
    print({{QStringLiteral("faults"), QJsonArray::fromStringList(faults.toStringList())}});
}

void Trace::obey(const QString &command, const QString &argument)
{
    const auto number = [&argument](int at) { return argument.section(u' ', at, at).toInt(); };
    if (command == u"page") {
        m_navigation.setProperty("page", argument);
    } else if (command == u"theme") {
        m_window.setProperty("theme", argument);
    } else if (command == u"open") {
        m_navigation.setProperty("cluster", argument);
        m_navigation.setProperty("page", QStringLiteral("topology"));
    } else if (command == u"select") {
        QMetaObject::invokeMethod(&m_navigation, "selectAll",
                                  Q_ARG(QVariant, argument.split(u' ', Qt::SkipEmptyParts)));
    } else if (command == u"type" || command == u"press") {
        touch(command, argument.section(u' ', 0, 0), argument.section(u' ', 1));
    } else if (command == u"where") {
        locate(argument);
    } else if (command == u"mouse") {
        mouse(argument.section(u' ', 0, 0), QPointF(number(1), number(2)));
    } else if (command == u"size") {
        m_window.setGeometry(0, 0, number(0), number(1));
    } else if (command == u"glide") {
        m_theme.setProperty("move", number(0));
    } else if (command == u"check") {
        checkTexts();
    } else if (command == u"watch") {
        m_watched << argument;
        m_window.update();
    } else if (command == u"language") {
        m_console.languages.use(argument);
    } else if (command == u"shot") {
        const bool saved = m_window.grabWindow().save(argument);
        print({{QStringLiteral("shot"), argument}, {QStringLiteral("saved"), saved}});
    } else if (command == u"quit") {
        QCoreApplication::quit();
    } else {
        print({{QStringLiteral("error"), QStringLiteral("there is no command \"%1\"").arg(command)}});
    }
}

} // namespace baton

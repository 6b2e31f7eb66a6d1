// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/program.h"

#include "app/commandline.h"
#include "app/desktop/desktop.h"
#include "app/feed/trust.h"

#include <QGuiApplication>
#include <QQmlApplicationEngine>
#include <QQuickStyle>
#include <QQuickWindow>
#include <QSurfaceFormat>
#include <cstdio>

// Made by qt_add_qml_module, see Console::attachTo().
void qml_register_types_Baton_Ui();

namespace baton {

namespace {

void begin(Console &console, const CommandLine &line)
{
    if (line.demo)
        console.session.tryDemo();
    else if (!line.address.isEmpty())
        console.session.connectTo(line.address, line.user, qEnvironmentVariable("BATON_CONSOLE_PASSWORD"));
}

int run(const CommandLine &line, const WindowCreated &created)
{
    QSettings settings(QSettings::IniFormat, QSettings::UserScope, QStringLiteral("baton"), QStringLiteral("console"));
    Console console(settings);
    if (!line.language.isEmpty())
        console.languages.use(line.language);
    qml_register_types_Baton_Ui();
    QQmlApplicationEngine engine;
    console.attachTo(engine);
    if (!line.theme.isEmpty())
        engine.setInitialProperties({{QStringLiteral("theme"), line.theme}});
    engine.load(QUrl(QStringLiteral("qrc:/qt/qml/Baton/Ui/Main.qml")));
    auto *window =
        engine.rootObjects().isEmpty() ? nullptr : qobject_cast<QQuickWindow *>(engine.rootObjects().constFirst());
    if (!window)
        return 1;
    const Desktop desktop(*window);
    if (created)
        created(*window, console);
    begin(console, line);
    return QGuiApplication::exec();
}

} // namespace

int runConsole(int argc, char **argv, const WindowCreated &created)
{
    QCoreApplication::setApplicationName(QStringLiteral("baton-console"));
    QCoreApplication::setApplicationVersion(QStringLiteral(BATON_VERSION));
    QStringList arguments;
    for (int i = 0; i < argc; ++i)
        arguments << QString::fromLocal8Bit(argv[i]);
    // --help and wrong arguments are answered before a display is needed.
    const auto line = parseCommandLine(arguments);
    if (!line.ok()) {
        std::fprintf(stderr, "baton-console: %s\n", qPrintable(line.error().message));
        return 1;
    }
    if (!line->answer.isEmpty()) {
        std::fputs(qPrintable(line->answer), stdout);
        return 0;
    }
    // The icons are paths: without multisampling their edges are jagged.
    QSurfaceFormat format = QSurfaceFormat::defaultFormat();
    format.setSamples(4);
    QSurfaceFormat::setDefaultFormat(format);
    QQuickStyle::setStyle(QStringLiteral("Basic"));
    QGuiApplication app(argc, argv);
    const auto trust = trustOf(QProcessEnvironment::systemEnvironment());
    if (!trust.ok()) {
        std::fprintf(stderr, "baton-console: %s\n", qPrintable(trust.error().message));
        return 1;
    }
    QSslConfiguration::setDefaultConfiguration(*trust);
    return run(*line, created);
}

} // namespace baton

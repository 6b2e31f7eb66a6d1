// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/commandline.h"

#include <QCommandLineParser>
#include <QCoreApplication>

namespace baton {

namespace {

QCommandLineOption option(const char *name, const char *help, const char *value = "")
{
    return {QString::fromLatin1(name), QString::fromLatin1(help), QString::fromLatin1(value)};
}

Status checkWord(const QCommandLineParser &parser, const QString &name, const QStringList &allowed)
{
    if (!parser.isSet(name) || allowed.contains(parser.value(name)))
        return Done{};
    return Error{
        ErrorCode::InvalidArgument,
        QStringLiteral("--%1 must be one of %2, not \"%3\"").arg(name, allowed.join(u", "), parser.value(name))};
}

} // namespace

Result<CommandLine> parseCommandLine(const QStringList &arguments)
{
    QCommandLineParser parser;
    parser.setApplicationDescription(QStringLiteral(
        "The desktop console of Baton: live topologies of MySQL and MariaDB replication.\n"
        "The password for --user comes from the environment variable BATON_CONSOLE_PASSWORD, or from the keyring.\n"
        "For https, BATON_CONSOLE_SSL_CA_FILE adds trusted CAs;\n"
        "BATON_CONSOLE_SSL_CERT_FILE and BATON_CONSOLE_SSL_PRIVATE_KEY_FILE set the client certificate."));
    const QList<QCommandLineOption> options{
        option("demo", "Show simulated clusters; no service is needed."),
        option("connect", "Connect to a service: host, host:port or https://host:port/prefix.", "address"),
        option("user", "User name.", "name"),
        option("language", "Language: en, zh_CN or zh_TW.", "code"),
        option("theme", "Theme: dark or light.", "theme"),
        option("help", "Show this text."),
        option("version", "Show the version."),
    };
    parser.addOptions(options);
    if (!parser.parse(arguments))
        return Error{ErrorCode::InvalidArgument, parser.errorText()};
    if (!parser.positionalArguments().isEmpty())
        return Error{ErrorCode::InvalidArgument,
                     QStringLiteral("\"%1\" is not an option; to connect, use --connect %1")
                         .arg(parser.positionalArguments().constFirst())};
    BATON_CHECK(checkWord(parser, QStringLiteral("language"),
                          {QStringLiteral("en"), QStringLiteral("zh_CN"), QStringLiteral("zh_TW")}));
    BATON_CHECK(checkWord(parser, QStringLiteral("theme"), {QStringLiteral("dark"), QStringLiteral("light")}));
    CommandLine line;
    line.demo = parser.isSet(QStringLiteral("demo"));
    line.address = parser.value(QStringLiteral("connect"));
    line.user = parser.value(QStringLiteral("user"));
    line.language = parser.value(QStringLiteral("language"));
    line.theme = parser.value(QStringLiteral("theme"));
    if (line.demo && !line.address.isEmpty())
        return Error{ErrorCode::InvalidArgument, QStringLiteral("--demo and --connect cannot be combined")};
    if (parser.isSet(QStringLiteral("help")))
        line.answer =
            parser.helpText().replace(QStringLiteral("<executable_name>"), QCoreApplication::applicationName());
    else if (parser.isSet(QStringLiteral("version")))
        line.answer = QCoreApplication::applicationName() + u' ' + QCoreApplication::applicationVersion() + u'\n';
    return line;
}

} // namespace baton

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/linksettings.h"

#include "server/mysql/dialect.h"

#include <QRegularExpression>
#include <array>

namespace baton {

namespace {

enum class Form { Number, Switch, Text };

/// The column of a link's status that shows what an option sets. (Manuals: MySQL 9.7 "SHOW REPLICA STATUS" and "CHANGE REPLICATION SOURCE
/// TO", MariaDB "SHOW REPLICA STATUS" and "CHANGE MASTER TO".)
struct SettingRow {
    const char *option;
    const char *newer; ///< the newer name of its column; null where there is only one
    const char *column;
    Form form;
    bool ofAccount, ofMySql;
};
constexpr std::array kSettings{
    SettingRow{"%1_CONNECT_RETRY", nullptr, "Connect_Retry", Form::Number, false, false},
    SettingRow{"%1_RETRY_COUNT", "Source_Retry_Count", "Master_Retry_Count", Form::Number, false, true},
    SettingRow{"%1_SSL", "Source_SSL_Allowed", "Master_SSL_Allowed", Form::Switch, true, false},
    SettingRow{"%1_SSL_VERIFY_SERVER_CERT", "Source_SSL_Verify_Server_Cert", "Master_SSL_Verify_Server_Cert",
               Form::Switch, true, false},
    SettingRow{"%1_SSL_CA", "Source_SSL_CA_File", "Master_SSL_CA_File", Form::Text, true, false},
    SettingRow{"%1_SSL_CAPATH", "Source_SSL_CA_Path", "Master_SSL_CA_Path", Form::Text, true, false},
    SettingRow{"%1_SSL_CERT", "Source_SSL_Cert", "Master_SSL_Cert", Form::Text, true, false},
    SettingRow{"%1_SSL_KEY", "Source_SSL_Key", "Master_SSL_Key", Form::Text, true, false},
    SettingRow{"%1_SSL_CIPHER", "Source_SSL_Cipher", "Master_SSL_Cipher", Form::Text, true, false},
    SettingRow{"%1_SSL_CRL", "Source_SSL_Crl", "Master_SSL_Crl", Form::Text, true, false},
    SettingRow{"%1_SSL_CRLPATH", "Source_SSL_Crlpath", "Master_SSL_Crlpath", Form::Text, true, false},
    SettingRow{"%1_TLS_VERSION", "Source_TLS_Version", "Master_TLS_Version", Form::Text, true, true},
    SettingRow{"%1_PUBLIC_KEY_PATH", "Source_public_key_path", "Master_public_key_path", Form::Text, true, true},
    SettingRow{"GET_%1_PUBLIC_KEY", "Get_Source_public_key", "Get_master_public_key", Form::Switch, true, true},
};

std::optional<QString> valueOf(const SettingRow &setting, const ResultSet &status, qsizetype row)
{
    std::optional<QString> told = status.cell(row, QString::fromLatin1(setting.column));
    if (!told && setting.newer)
        told = status.cell(row, QString::fromLatin1(setting.newer));
    if (!told)
        return std::nullopt;
    switch (setting.form) {
    case Form::Number: return told;
    // "Ignored": it is wanted, and the replica has no TLS.
    case Form::Switch: return *told == u"No" || *told == u"0" ? QStringLiteral("0") : QStringLiteral("1");
    case Form::Text: return told->isEmpty() ? std::nullopt : std::optional(sqlQuoted(*told));
    }
    return std::nullopt;
}

/// `'user'@'host'`, which the server shows with backslash escapes, quoted again.
QString accountValue(const QString &shown)
{
    static const QRegularExpression kEscape(QStringLiteral(R"(\\(.))"));
    const QString bare = shown.mid(1, shown.size() - 2);
    const QString between = QStringLiteral("'@'");
    return sqlQuoted(bare.section(between, 0, -2).replace(kEscape, QStringLiteral("\\1"))) + u'@'
        + sqlQuoted(bare.section(between, -1));
}

LinkSettings channelSettingsIn(const ResultSet &row)
{
    LinkSettings settings;
    const auto add = [&settings](const char *option, const QString &value, bool ofAccount = false) {
        settings << LinkSetting{QString::fromLatin1(option), value, ofAccount, true};
    };
    if (const auto suites = row.cell(0, u"TLS_CIPHERSUITES"))
        add("%1_TLS_CIPHERSUITES", sqlQuoted(*suites), true);
    if (const QString algorithms = row.text(u"COMPRESSION_ALGORITHM");
        !algorithms.isEmpty() && algorithms != u"uncompressed") {
        add("%1_COMPRESSION_ALGORITHMS", sqlQuoted(algorithms));
        add("%1_ZSTD_COMPRESSION_LEVEL", QString::number(row.number(u"ZSTD_COMPRESSION_LEVEL")));
    }
    if (const QString account = row.text(u"PRIVILEGE_CHECKS_USER"); !account.isEmpty())
        add("PRIVILEGE_CHECKS_USER", accountValue(account));
    if (row.text(u"REQUIRE_ROW_FORMAT") == u"YES")
        add("REQUIRE_ROW_FORMAT", QStringLiteral("1"));
    if (const QString check = row.text(u"REQUIRE_TABLE_PRIMARY_KEY_CHECK");
        check == u"ON" || check == u"OFF" || check == u"GENERATE")
        add("REQUIRE_TABLE_PRIMARY_KEY_CHECK", check);
    if (row.flag(u"GTID_ONLY"))
        add("GTID_ONLY", QStringLiteral("1"));
    return settings;
}

} // namespace

Result<LinkSettings> channelSettingsOf(Session &session, const Instance &replica)
{
    if (!replica.version.isMySqlFamily() || !replica.version.isAtLeast(8, 0, 18))
        return LinkSettings();
    const Answer answer = session.ask(
        QStringLiteral(
            "SELECT * FROM performance_schema.replication_connection_configuration "
            "JOIN performance_schema.replication_applier_configuration USING (CHANNEL_NAME) WHERE CHANNEL_NAME = %1")
            .arg(sqlQuoted(replica.replication.channel)));
    if (answer.error)
        return *answer.error;
    return channelSettingsIn(answer.sets.value(0));
}

LinkSettings settingsOf(const ResultSet &status, const QString &channel)
{
    LinkSettings settings;
    for (qsizetype row = 0; row < status.size(); ++row) {
        const QString name = status.cell(row, u"Channel_Name").value_or(status.text(u"Connection_name", row));
        if (name != channel)
            continue;
        for (const SettingRow &one : kSettings) {
            if (const std::optional<QString> value = valueOf(one, status, row))
                settings << LinkSetting{QString::fromLatin1(one.option), *value, one.ofAccount, one.ofMySql};
        }
        break;
    }
    return settings;
}

LinkSettings usualSettings(bool lacksTls)
{
    LinkSettings settings{{QStringLiteral("%1_CONNECT_RETRY"), QStringLiteral("1")},
                          {QStringLiteral("%1_RETRY_COUNT"), QStringLiteral("86400"), false, true}};
    if (lacksTls) // the password is then encrypted with the master's public key
        settings << LinkSetting{QStringLiteral("%1_SSL"), QStringLiteral("0"), true}
                 << LinkSetting{QStringLiteral("GET_%1_PUBLIC_KEY"), QStringLiteral("1"), true, true};
    return settings;
}

void replaceSetting(LinkSettings &settings, const LinkSetting &setting)
{
    settings.removeIf([&setting](const LinkSetting &one) { return one.option == setting.option; });
    settings << setting;
}

} // namespace baton

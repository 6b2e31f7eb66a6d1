// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/config/keys/settingstext.h"

#include "server/config/checks/servertlscheck.h"
#include "server/config/checks/shownvalue.h"
#include "server/config/checks/valuerules.h"
#include "server/config/keys/effects.h"
#include "server/config/keys/settingsrows.h"
#include "server/config/loginfile.h"
#include "server/config/reading/draft.h"
#include "server/config/settings.h"

#include <QDateTime>
#include <QFileInfo>
#include <QRegularExpression>

namespace baton {
namespace {

QString whenText(const SettingRow &row)
{
    switch (row.use) {
    case SettingUse::Live: return QStringLiteral("at start and on reload");
    case SettingUse::AtStart: return QStringLiteral("at start only");
    case SettingUse::Commands: return QStringLiteral("by each command");
    case SettingUse::NoEffect: return QStringLiteral("never");
    case SettingUse::OldName: return QStringLiteral("as %1").arg(QString::fromUtf16(row.other));
    }
    return {};
}

QString effectText(const SettingRow &row)
{
    const KeyEffect effect = effectOf(row.name());
    switch (effect.effect) {
    case Effect::Works: return QStringLiteral("yes");
    case Effect::None: return QStringLiteral("none: %1").arg(effect.reason);
    }
    return {};
}

QString oldNameOf(const SettingRow &row)
{
    for (const SettingRow &other : settingRows()) {
        if (other.use == SettingUse::OldName && row.name() == QString::fromUtf16(other.other))
            return other.name();
    }
    return {};
}

/// The value that applies when no file sets the key. For two keys, adjust() overrides the member's initial value.
QString defaultText(const SettingRow &row)
{
    if (row.name() == u"DetachLostReplicasAfterMasterFailover")
        return QStringLiteral("true");
    if (row.name() == u"BackendDB")
        return QStringLiteral("\"sqlite\"");
    return valueText(row, Settings{});
}

/// The value in the sample file, with which Baton behaves as without a file.
QString sampleValue(const SettingRow &row)
{
    // These keys have an effect merely by being set, even to their default. null leaves them unset.
    if (row.name() == u"RecoveryPeriodBlockSeconds" || row.name() == u"BackendDB"
        || mySqlBackendKeys().contains(row.name()))
        return QStringLiteral("null");
    return defaultText(row);
}

bool isSame(const SettingRow &row, const Settings &a, const Settings &b)
{
    return std::visit([&](auto member) { return a.*member == b.*member; }, row.member);
}

/// The manual's heading for a key. The first pattern that matches decides.
QStringView subjectOfKey(const QString &key)
{
    static const QList<std::pair<QStringView, QStringView>> subjects{
        {u"Proxies and readers", u"Proxy|HoldTraffic|Reader|^Application"},
        {u"Agents", u"Agent|Seed[A-Z]"},
        {u"Alerts, metrics and logs", u"^(Web|Graphite|Prometheus|Audit|Debug|EnableSyslog|Doctor|Problem|Snapshot)"},
        {u"Backend", u"Backend|SQLite|Orchestrator|Database"},
        {u"Raft", u"Raft|Isolation"},
        {u"Key-value stores", u"^(Consul|Zk|Etcd|KV)"},
        {u"Drills and rolling restarts", u"Drill|Restart"},
        {u"Old masters", u"OldMaster|SavedTransactions"},
        {u"Hooks", u"Processes|Hook"},
        {u"Durability and semi-sync", u"Durability|SemiSync|LostTransactions"},
        {u"Pseudo-GTID", u"PseudoGTID|BinlogEvents"},
        {u"Failover", u"Fail|Recover|Promotion|Silent|Candidate|Unwritable|NewMaster|Analysis|SuperReadOnly"},
        {u"Connections to the servers", u"^MySQL(Topology|Connect|Discovery)|Credentials"},
        {u"HTTP and access", u"Listen|HTTP|Auth|Token|SSL|TLS|^Status|URLPrefix|^ReadOnly|RequirePost"},
        {u"Lag and topology changes", u"Lag|Operations|ReplicationFilters|OSC"}};
    for (const auto &[subject, pattern] : subjects) {
        if (key.contains(QRegularExpression(pattern.toString())))
            return subject;
    }
    return u"Discovery and naming";
}

QString manualEntry(const SettingRow &row)
{
    QString text = QStringLiteral("- `%1` (`%2`): %3.").arg(row.name(), defaultText(row), QString::fromUtf16(row.help));
    if (const ValueRule *rule = valueRule(row.name()); rule && rule->kind == ValueKind::Words)
        text += QStringLiteral(" Values: %1.").arg(rangeText(row));
    if (const QString oldName = oldNameOf(row); !oldName.isEmpty())
        text += QStringLiteral(" Old name: `%1`.").arg(oldName);
    return text + (row.use == SettingUse::AtStart ? QStringLiteral(" †\n") : QStringLiteral("\n"));
}

} // namespace

QString printSample()
{
    QStringList entries;
    for (const SettingRow &row : settingRows()) {
        // With both names in the file, changing only one of them would make them contradict each other.
        if (row.use == SettingUse::OldName)
            continue;
        QString comment = QString::fromUtf16(row.help) + u'.';
        if (const KeyEffect effect = effectOf(row.name()); effect.effect != Effect::Works)
            comment += QStringLiteral(" No effect: %1.").arg(effect.reason);
        entries.append(QStringLiteral("  \"#\": \"%1\",\n  \"%2\": %3").arg(comment, row.name(), sampleValue(row)));
    }
    return QStringLiteral("{\n") + entries.join(u",\n") + QStringLiteral("\n}\n");
}

QList<SettingInForce> settingsInForce(const Settings &settings)
{
    QList<SettingInForce> all;
    const Settings defaults;
    for (const SettingRow &row : settingRows()) {
        if (row.use == SettingUse::OldName)
            continue;
        const KeyEffect effect = effectOf(row.name());
        // This query may have the password as a literal.
        const bool isMasked = row.name() == u"ReplicationCredentialsQuery" && !isSame(row, settings, defaults);
        all << SettingInForce{row.name(),
                              isMasked ? QStringLiteral("\"***\"") : valueText(row, settings),
                              QString::fromUtf16(row.help),
                              isSame(row, settings, defaults),
                              row.use == SettingUse::AtStart,
                              effect.effect == Effect::Works ? whyUnused(row.name(), settings) : effect.reason};
    }
    return all;
}

Result<QString> explain(const QString &key)
{
    const SettingRow *row = findSetting(key);
    if (!row && isIgnoredKey(key))
        return Error{ErrorCode::NotFound,
                     QStringLiteral("\"%1\" is a key that orchestrator has dropped; it is ignored").arg(key)};
    if (!row) {
        const QString nearest = nearestSetting(key);
        return Error{ErrorCode::NotFound,
                     QStringLiteral("\"%1\" is not a known key").arg(key)
                         + (nearest.isEmpty() ? QString() : QStringLiteral("; did you mean %1?").arg(nearest))};
    }
    const QString range = rangeText(*row);
    const QString oldName = oldNameOf(*row);
    QString text = QStringLiteral("%1\n  %2.\n  type:         %3\n  default:      %4\n")
                       .arg(row->name(), QString::fromUtf16(row->help), typeText(*row), defaultText(*row));
    if (!range.isEmpty())
        text += QStringLiteral("  allowed:      %1\n").arg(range);
    text += QStringLiteral("  is read:      %1\n").arg(whenText(*row));
    if (!oldName.isEmpty())
        text += QStringLiteral("  old name:     %1\n").arg(oldName);
    return text + QStringLiteral("  effect:       %1\n").arg(effectText(*row));
}

QString explainAll()
{
    QString text;
    for (const SettingRow &row : settingRows()) {
        const KeyEffect effect = effectOf(row.name());
        const QString mark = row.use == SettingUse::OldName ? QStringLiteral("old name")
            : effect.effect == Effect::Works                ? QString()
                                                            : QStringLiteral("no effect");
        text += QStringLiteral("%1  %2%3.\n")
                    .arg(row.name(), -44)
                    .arg(mark.isEmpty() ? QString() : QStringLiteral("(%1) ").arg(mark), QString::fromUtf16(row.help));
    }
    return text;
}

QString printManual()
{
    QMap<QStringView, QString> entries;
    QStringList unused;
    for (const SettingRow &row : settingRows()) {
        if (effectOf(row.name()).effect != Effect::Works)
            unused << QStringLiteral("`%1`").arg(row.name());
        else if (row.use != SettingUse::OldName)
            entries[subjectOfKey(row.name())] += manualEntry(row);
    }
    QString text;
    for (const auto &[subject, lines] : entries.asKeyValueRange())
        text += QStringLiteral("### %1\n\n%2\n").arg(subject, lines);
    return text + QStringLiteral("### Accepted without effect\n\n%1.\n").arg(unused.join(u",\n"));
}

/// Why a backend's file, or a missing folder on the way to it, cannot be created or written; empty when it can. For a service: a
/// command that only reads needs less.
static QString writingProblem(const QString &file)
{
    if (file == kInMemory)
        return {};
    if (QFileInfo(file).isDir())
        return QStringLiteral("\"%1\" is a directory; name a file in it").arg(file);
    QString folder = QFileInfo(file).absolutePath();
    while (folder.size() > 1 && !QFileInfo::exists(folder))
        folder.truncate(std::max<qsizetype>(1, folder.lastIndexOf(u'/')));
    const QFileInfo there(file);
    const bool can = there.exists() ? there.isFile() && there.isWritable()
                                    : QFileInfo(folder).isDir() && QFileInfo(folder).isWritable();
    return can ? QString() : QStringLiteral("\"%1\" cannot be written by this user").arg(file);
}

static QString namesOf(const Settings &settings)
{
    return settings.files.isEmpty() ? QStringLiteral("built-in defaults") : settings.files.join(QStringLiteral(", "));
}

/// What keeps a service from starting although each value is good, without what follows from keys that are wrong.
static QStringList furtherProblems(const Draft &draft, const SupportCheck &supports, const ListenerCheck &certificates)
{
    const Settings &settings = draft.settings;
    QStringList problems;
    const bool isWhole = draft.problems.isEmpty();
    if (const Status supported = supports && isWhole ? supports(settings) : Status(Done{}); !supported.ok())
        problems << QStringLiteral("%1: %2").arg(namesOf(settings), supported.error().message);
    if (const QString wrong = settings.usesSqlite() ? writingProblem(settings.sqlite3DataFile) : QString();
        !wrong.isEmpty())
        problems << settings.sentence(QStringLiteral("SQLite3DataFile"), wrong);
    problems += certificates.problems;
    problems.removeIf([&draft](const QString &problem) {
        return std::any_of(draft.wrong.cbegin(), draft.wrong.cend(),
                           [&problem](const QString &key) { return problem.contains(key); });
    });
    return problems;
}

/// The service starts with these, because a wrong login must not keep it from replacing a master.
static QStringList loginProblems(const Settings &settings)
{
    QStringList problems =
        settings.httpAuthFile.isEmpty() ? QStringList() : LoginFile::read(settings.httpAuthFile).problems;
    for (QString &problem : problems)
        problem = settings.sentence(QStringLiteral("HTTPAuthFile"), problem);
    return problems;
}

/// A line for each key that is set, but does less than it says.
static QString notesOnKeys(const Settings &settings, const QProcessEnvironment &environment)
{
    Draft untouched;
    adjust(untouched, environment);
    QString text;
    for (const SettingRow &row : settingRows()) {
        if (!settings.isGiven(row.name()) || isSame(row, settings, untouched.settings))
            continue;
        const auto note = [&](const QString &what) {
            text += QStringLiteral("note: %1\n").arg(settings.sentence(row.name(), what));
        };
        if (const KeyEffect effect = effectOf(row.name()); effect.effect != Effect::Works)
            note(QStringLiteral("no effect: %1").arg(effect.reason));
        if (const QString how = overriddenByDurability(row.name()); !how.isEmpty() && hasDurabilityPolicy(settings))
            note(QStringLiteral("for clusters with a durability policy, %1").arg(how));
    }
    return text;
}

FileCheck checkFiles(const QStringList &files, const QProcessEnvironment &environment, const SupportCheck &supports)
{
    FileCheck check;
    Draft draft = readSettings(files, environment);
    if (draft.problems.isEmpty())
        fillPolicy(draft.settings);
    const Settings *const settings = &draft.settings;
    const ListenerCheck certificates =
        draft.isIncomplete ? ListenerCheck() : checkCertificates(*settings, true, QDateTime::currentDateTimeUtc());
    const QStringList problems = draft.problems + draft.mistakes + loginProblems(*settings)
        + (draft.isIncomplete ? QStringList() : furtherProblems(draft, supports, certificates));
    for (const QString &problem : problems)
        check.text += QStringLiteral("error: %1\n").arg(problem);
    check.good = problems.isEmpty();
    if (!draft.problems.isEmpty())
        return check;
    for (const QString &warning : settings->warnings + certificates.warnings) {
        if (!draft.mistakes.contains(warning))
            check.text += QStringLiteral("warning: %1\n").arg(warning);
    }
    check.text += notesOnKeys(*settings, environment);
    if (!check.good)
        return check;
    const QString backend = settings->usesSqlite()
        ? settings->sqlite3DataFile
        : QStringLiteral("%1:%2").arg(shownValue(settings->mySqlOrchestratorHost)).arg(settings->mySqlOrchestratorPort);
    check.text +=
        QStringLiteral("%1: good; %2 keys set; backend %3; listening on %4\n")
            .arg(namesOf(*settings))
            .arg(settings->given.size())
            .arg(backend, settings->listenSocket.isEmpty() ? settings->listenAddress : settings->listenSocket);
    return check;
}

} // namespace baton

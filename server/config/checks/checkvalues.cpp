// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/doctor/doctor.h"
#include "model/topology/instancekey.h"

#include "server/config/checks/goexpressions.h"
#include "server/config/checks/shownvalue.h"
#include "server/config/checks/valuerules.h"
#include "server/config/keys/effects.h"
#include "server/core/listenaddress.h"

#include <QFileInfo>
#include <QRegularExpression>
#include <QStandardPaths>

namespace baton {
namespace {

constexpr int kAnyPort = 3306;

/// `host`, `host:port`, `[v6]:port`; what is missing is up to the caller.
struct Place {
    QString host;
    std::optional<int> port; ///< nothing: none was given
    bool valid = true;
};

Place parsePlace(const QString &text)
{
    static const QRegularExpression form(QStringLiteral("^(\\[[0-9A-Fa-f:.%]+\\]|[^:\\s/\\[\\]]*)(?::(\\d{1,5}))?$"));
    const auto match = form.match(text.trimmed());
    if (!match.hasMatch())
        return {{}, {}, false};
    Place place{match.captured(1), {}, true};
    if (match.hasCaptured(2))
        place.port = match.captured(2).toInt();
    place.valid = !place.port || *place.port <= 65535;
    return place;
}

/// What is wrong with one regular expression; empty when nothing is.
QString expressionProblem(const QString &pattern)
{
    const QRegularExpression expression(pattern);
    if (expression.isValid())
        return {};
    return QStringLiteral("\"%1\" is not a regular expression: %2 at character %3")
        .arg(shownValue(pattern), expression.errorString())
        .arg(expression.patternErrorOffset());
}

QString namePatternProblem(const QString &pattern)
{
    const QString wrong = expressionProblem(pattern);
    if (!wrong.isEmpty() || pattern.isEmpty() || QRegularExpression(pattern).captureCount() > 0)
        return wrong;
    return QStringLiteral("\"%1\" has no group in brackets to take the value from").arg(shownValue(pattern));
}

QString clusterFilterProblem(const QString &filter)
{
    if (filter == u"*" || filter.startsWith(u"alias="))
        return {};
    const QString wrong = expressionProblem(filter.startsWith(u"alias~=") ? filter.mid(7) : filter);
    return wrong.isEmpty() || filter.startsWith(u"alias~=")
        ? wrong
        : wrong + QStringLiteral("; write alias=%1 if it is an alias").arg(filter);
}

QString wordProblem(const SettingRow &row, const ValueRule &rule, const QString &text)
{
    const QStringList words = QString::fromUtf16(rule.words).split(u',');
    if (words.contains(text, Qt::CaseInsensitive) || (text.isEmpty() && words.first() == u" "))
        return {};
    // What follows the word may be a password.
    const qsizetype end = text.indexOf(QRegularExpression(QStringLiteral("[:\\s]+\\S")));
    return QStringLiteral("expected %1, found \"%2\"")
        .arg(rangeText(row), end < 0 ? text : text.left(end) + QStringLiteral("…"));
}

QString placeProblem(const SettingRow &row, const ValueRule &rule, const QString &text)
{
    static const QRegularExpression url(QStringLiteral("^\\s*https?://([^/@]+)(/\\S*)?\\s*$"));
    if (row.name() == u"ConsulAddress" && text.trimmed().startsWith(u"unix:///"))
        return {};
    const QString authority = rule.kind == ValueKind::Urls ? url.match(text).captured(1) : QString();
    const Place place = parsePlace(authority.isEmpty() ? text : authority);
    const bool needsPort = rule.kind == ValueKind::Urls && authority.isEmpty();
    const bool good = place.valid && !place.host.isEmpty() && (place.port || !needsPort);
    return good ? QString() : QStringLiteral("expected %1, found \"%2\"").arg(rangeText(row), shownValue(text));
}

QString folderProblem(const QString &file)
{
    if (file.isEmpty())
        return {};
    const QFileInfo folder(QFileInfo(file).absolutePath());
    if (!folder.isDir())
        return QStringLiteral("the directory of \"%1\" does not exist; make it first").arg(shownValue(file));
    const QFileInfo there(file);
    if (!folder.isWritable() || there.isDir() || (there.isFile() && !there.isWritable()))
        return QStringLiteral("\"%1\" cannot be written to by this user").arg(shownValue(file));
    return {};
}

/// Without this program no hook runs, which would only show in a failover.
QString programProblem(const QString &program)
{
    if (program.trimmed().isEmpty())
        return QStringLiteral("must not be empty");
    const bool isThere =
        program.contains(u'/') ? QFileInfo(program).isExecutable() : !QStandardPaths::findExecutable(program).isEmpty();
    return isThere ? QString() : QStringLiteral("\"%1\" is no program on this machine").arg(shownValue(program));
}

QString textProblem(const SettingRow &row, const ValueRule &rule, const QString &text)
{
    switch (rule.kind) {
    case ValueKind::Words: return wordProblem(row, rule, text);
    case ValueKind::Urls:
    case ValueKind::Hosts:
        if (shownValue(text) != text) // it holds a password, which may have commas
            return placeProblem(row, rule, text);
        for (const QString &one : text.split(u',', Qt::SkipEmptyParts)) {
            if (const QString wrong = placeProblem(row, rule, one); !wrong.isEmpty())
                return wrong;
        }
        return {};
    case ValueKind::Servers:
        return InstanceKey::parse(text, kAnyPort).ok()
            ? QString()
            : QStringLiteral("expected %1, found \"%2\"").arg(rangeText(row), shownValue(text));
    case ValueKind::ListenAddress: {
        const Result<ListenAddress> place = ListenAddress::parse(text);
        return place.ok() ? QString() : QString(place.error().message).replace(text, shownValue(text));
    }
    case ValueKind::Path:
        return text.startsWith(u'/')
            ? QString()
            : QStringLiteral("expected %1, found \"%2\"").arg(rangeText(row), shownValue(text));
    case ValueKind::DoctorRules: return silencingProblem(shownValue(text));
    case ValueKind::Program: return programProblem(text);
    case ValueKind::NamePattern: return namePatternProblem(text);
    case ValueKind::ClusterFilters: return clusterFilterProblem(text);
    case ValueKind::Expression:
    case ValueKind::Expressions:
    case ValueKind::AliasMap:
    case ValueKind::HostFilters: return expressionProblem(text);
    case ValueKind::FileToWrite:
    case ValueKind::FileInFolder: return folderProblem(text);
    case ValueKind::Range: break;
    }
    return {};
}

/// The regular expression in a value; empty when it holds none.
QString expressionIn(ValueKind kind, const QString &text)
{
    switch (kind) {
    case ValueKind::ClusterFilters:
        return text == u"*" || text.startsWith(u"alias=") ? QString()
            : text.startsWith(u"alias~=")                 ? text.mid(7)
                                                          : text;
    case ValueKind::Expression:
    case ValueKind::NamePattern:
    case ValueKind::Expressions:
    case ValueKind::HostFilters:
    case ValueKind::AliasMap: return text;
    default: return {};
    }
}

/// Why a seed is skipped, as orchestrator does. A text that does not even look like an address is most likely a mistake, and
/// refused.
QString seedProblem(const QString &text)
{
    const Result<InstanceKey> key = InstanceKey::parse(text, kAnyPort);
    const QStringList parts = text.split(u',', Qt::SkipEmptyParts);
    const bool looksRight = std::all_of(parts.cbegin(), parts.cend(), [](const QString &part) {
        const Place place = parsePlace(part);
        return place.valid && !place.host.isEmpty();
    });
    return key.ok() || (!looksRight && !text.endsWith(u':'))
        ? QString()
        : QString(key.error().message).replace(text, shownValue(text)) + QStringLiteral("; it is skipped");
}

/// Why a file pattern such as `*.example.com` never matches as a regular expression; empty for anything else.
QString globProblem(const QString &pattern)
{
    static const QRegularExpression glob(QStringLiteral("^[\\w.:*?-]*[*?][\\w.:*?-]*$"));
    if (QRegularExpression(pattern).isValid() || !glob.match(pattern).hasMatch())
        return {};
    QString expression = pattern;
    expression.replace(u'.', QStringLiteral("[.]")).replace(u'?', u'.').replace(u'*', QStringLiteral(".*"));
    return QStringLiteral("\"%1\" matches nothing as a regular expression and is skipped; write %2")
        .arg(pattern, expression);
}

/// The value that orchestrator uses instead of a wrong one.
QString insteadOf(const ValueRule &rule, const QString &text)
{
    if (rule.kind == ValueKind::Path && !text.isEmpty())
        return u'/' + text;
    const bool isSqlite = QStringView(rule.key) == u"BackendDB" && text.contains(u"sqlite", Qt::CaseInsensitive);
    return isSqlite ? QStringLiteral("sqlite") : QString::fromUtf16(rule.instead);
}

/// Checks the value a row's member holds.
struct Checker {
    Draft &draft;
    const SettingRow &row;
    const ValueRule &rule;

    void tell(const QString &wrong) const
    {
        if (wrong.isEmpty())
            return;
        // The folder may appear later, such as that of a disk; until then the log tells of it.
        if (rule.kind == ValueKind::FileToWrite)
            return draft.warn(row.name(), wrong);
        if (const QString reason = whyUnused(row.name(), draft.settings); !reason.isEmpty())
            return draft.warn(row.name(), QStringLiteral("%1; it is not used, as %2").arg(wrong, reason));
        draft.wrongValue(row.name(), wrong);
    }
    /// Warns of a pattern that never matched in orchestrator, and does here: after an upgrade it may change what happens.
    void tellWhatIsNew(const QString &text) const
    {
        const QString note = newMatchNote(expressionIn(rule.kind, text));
        const QString recovery = QStringLiteral(", and clusters that were never recovered automatically now are");
        if (!note.isEmpty())
            draft.warn(row.name(), rule.kind == ValueKind::ClusterFilters ? note + recovery : note);
    }
    /// An empty expression matches every server, where most likely no filter was meant.
    void tellOfEverybody(const QString &text) const
    {
        if (!text.isEmpty() || (rule.kind != ValueKind::HostFilters && rule.kind != ValueKind::Expressions))
            return;
        const bool blinds = row.name() == u"DiscoveryIgnoreHostnameFilters";
        draft.warn(row.name(),
                   QStringLiteral("\"\" matches every server%1; take it out")
                       .arg(blinds ? QStringLiteral(", and Baton watches none") : QString()));
    }
    void check(const QString &text) const
    {
        tell(textProblem(row, rule, text));
        tellOfEverybody(text);
        tellWhatIsNew(text);
    }
    /// Whether orchestrator ignores this item of a list, or never finds anything with it.
    bool isSkipped(const QString &text) const
    {
        const QString wrong = rule.kind == ValueKind::Servers ? seedProblem(text)
            : rule.protects                                   ? QString()
                                                              : globProblem(expressionIn(rule.kind, text));
        if (!wrong.isEmpty())
            draft.warn(row.name(), wrong);
        return !wrong.isEmpty();
    }
    /// Replaces a wrong value by the one that orchestrator uses instead.
    template<typename T>
    bool isCorrected(T &value, const QString &wrong, const T &instead) const
    {
        if (wrong.isEmpty() || !rule.instead || !whyUnused(row.name(), draft.settings).isEmpty())
            return false;
        value = instead;
        draft.warn(row.name(), QStringLiteral("%1; %2 is used").arg(wrong).arg(instead));
        return true;
    }
    void operator()(bool Settings::*) const {}
    void operator()(QJsonArray Settings::*) const {}
    void operator()(qint64 Settings::*member) const
    {
        qint64 &value = draft.settings.*member;
        if (value >= rule.least && value <= rule.most)
            return;
        const QString wrong = QStringLiteral("expected a whole number, %1, found %2").arg(rangeText(row)).arg(value);
        if (!isCorrected(value, wrong, QString::fromUtf16(rule.instead).toLongLong()))
            tell(wrong);
    }
    void operator()(QString Settings::*member) const
    {
        QString &value = draft.settings.*member;
        if (!isCorrected(value, textProblem(row, rule, value), insteadOf(rule, value)))
            check(value);
    }
    void operator()(QStringList Settings::*member) const
    {
        QStringList kept;
        for (const QString &text : std::as_const(draft.settings.*member)) {
            if (isSkipped(text))
                continue;
            check(text);
            kept.append(text);
        }
        draft.settings.*member = kept;
    }
    void operator()(QMap<QString, QString> Settings::*member) const
    {
        for (const QString &pattern : (draft.settings.*member).keys()) {
            if (isSkipped(pattern))
                (draft.settings.*member).remove(pattern);
            else
                check(pattern);
        }
    }
};

/// A wrong filter or value is never skipped, because the cluster would then silently have no policy.
void checkDurability(Draft &draft)
{
    const Settings &s = draft.settings;
    const QString key = QStringLiteral("Durability"), across = QStringLiteral("DurabilityAcrossDataCenters");
    const auto checkFilters = [&draft](const QString &name, const QStringList &filters) {
        for (const QString &filter : filters) {
            const QString wrong = filter.isEmpty() ? QStringLiteral("\"\" matches no cluster; write * for all")
                                                   : clusterFilterProblem(filter);
            if (!wrong.isEmpty())
                draft.wrongValue(name, wrong);
        }
    };
    const auto checkValues = [&](const QString &name, const QMap<QString, QString> &byFilter, auto parse,
                                 QStringView expected) {
        checkFilters(name, byFilter.keys());
        for (const auto &[filter, value] : byFilter.asKeyValueRange()) {
            const QString place = filter == u"*" ? QString() : QStringLiteral(" for \"%1\"").arg(shownValue(filter));
            if (!parse(value))
                draft.wrongValue(name,
                                 QStringLiteral("expected %1%2, found \"%3\"").arg(expected, place, shownValue(value)));
        }
    };
    checkValues(key, s.durability, parseDurabilityPolicy, u"unmanaged, lossless or strict");
    checkFilters(across, s.durabilityAcrossDataCenters);
    checkValues(QStringLiteral("DurabilityFailureDomain"), s.durabilityFailureDomain, parseFailureDomain,
                u"server, host or environment");
    if (hasDurabilityPolicy(s) && !s.applyMySqlPromotionAfterMasterFailover)
        draft.warn(key,
                   QStringLiteral("all clusters stay unmanaged, because a policy needs Baton to make the new master "
                                  "writable; set ApplyMySQLPromotionAfterMasterFailover to true"));
    if (s.durabilityAcrossDataCenters.isEmpty())
        return;
    if (!hasDurabilityPolicy(s))
        draft.warn(across, QStringLiteral("it has no effect until you set Durability to lossless or strict"));
    if (s.preventCrossDataCenterMasterFailover)
        draft.warn(across,
                   QStringLiteral("no replica takes over when the master's data centre is lost; set "
                                  "PreventCrossDataCenterMasterFailover to false"));
}

} // namespace

void checkValues(Draft &draft)
{
    checkDurability(draft);
    const Settings &s = draft.settings;
    for (const SettingRow &row : settingRows()) {
        const ValueRule *rule = valueRule(row.name());
        if (rule && rule->kind == ValueKind::ListenAddress && !s.listenSocket.isEmpty())
            continue; // not used then
        if (row.name() == u"GraphiteAddr" && s.graphitePath.isEmpty())
            continue;                                   // the same; adjust() warns of it
        if (rule && draft.settings.isGiven(row.name())) // the defaults are good
            std::visit(Checker{draft, row, *rule}, row.member);
    }
}

} // namespace baton

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/jobs/job.h"

#include "model/text/simpleduration.h"

#include <QCryptographicHash>
#include <QDateTime>
#include <QJsonArray>
#include <QRegularExpression>
#include <algorithm>
#include <array>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

// Stored, and in the order of the enums.
constexpr std::array kJobKinds{"rolling-restart", "switchover"};
constexpr std::array kJobStates{"scheduled", "running", "paused", "done", "aborted", "dropped"};
constexpr std::array kJobStops{"", "pause", "abort"};
constexpr std::array kTaskPhases{"checking", "draining", "drained", "restarting", "catching-up", "switching"};

template<typename Enum, size_t Size>
QString enumWord(const std::array<const char *, Size> &words, Enum value)
{
    return QString::fromLatin1(words.at(size_t(value)));
}

template<typename Enum, size_t Size>
Enum enumFrom(const std::array<const char *, Size> &words, const QJsonValue &word, Enum unknown)
{
    const auto *found =
        std::find_if(words.begin(), words.end(), [&word](const char *one) { return word == QLatin1StringView(one); });
    return found == words.end() ? unknown : Enum(found - words.begin());
}

QString jobKeyText(const InstanceKey &key)
{
    return key.isValid() ? key.toString() : QString();
}

InstanceKey jobKeyFrom(const QJsonValue &text)
{
    return InstanceKey::fromString(text.toString()).valueOr({});
}

Wall jobTimeFrom(const QJsonValue &text)
{
    const QDateTime time = QDateTime::fromString(text.toString(), Qt::ISODateWithMs);
    return time.isValid() ? Wall(std::chrono::milliseconds(time.toMSecsSinceEpoch())) : Wall{};
}

QJsonObject progressJson(const TaskProgress &progress)
{
    return {{u"since"_s, toIsoText(progress.since)},
            {u"attempt"_s, progress.attempt},
            {u"restarted"_s, toIsoText(progress.restarted)},
            {u"mayRepeat"_s, progress.mayRepeat},
            {u"hasHookEnded"_s, progress.hasHookEnded},
            {u"targetFile"_s, progress.target.file},
            {u"targetPosition"_s, progress.target.position},
            {u"commands"_s, QJsonArray::fromStringList(progress.commands)},
            {u"version"_s, progress.version},
            {u"wasReadOnly"_s, progress.wasReadOnly},
            {u"wasDetached"_s, progress.wasDetached},
            {u"wasSemiSyncMaster"_s, progress.wasSemiSyncMaster},
            {u"wasSemiSyncReplica"_s, progress.wasSemiSyncReplica},
            {u"wasSuperReadOnly"_s, progress.wasSuperReadOnly}};
}

TaskProgress progressFrom(const QJsonValue &phase, const QJsonValue &json)
{
    return {enumFrom(kTaskPhases, phase, TaskPhase::Checking),
            jobTimeFrom(json[u"since"]),
            json[u"attempt"].toInt(),
            jobTimeFrom(json[u"restarted"]),
            json[u"mayRepeat"].toBool(),
            json[u"hasHookEnded"].toBool(),
            {json[u"targetFile"].toString(), json[u"targetPosition"].toInteger()},
            json[u"commands"].toVariant().toStringList(),
            json[u"version"].toString(),
            json[u"wasReadOnly"].toBool(),
            json[u"wasDetached"].toBool(),
            json[u"wasSemiSyncMaster"].toBool(),
            json[u"wasSemiSyncReplica"].toBool(),
            json[u"wasSuperReadOnly"].toBool()};
}

/// What both the backend and the API have.
QJsonObject commonJson(const Job &job)
{
    QJsonArray tasks;
    for (const JobTask &task : job.plan.tasks)
        tasks << QJsonObject{{u"server"_s, task.server.toString()},    {u"newMaster"_s, jobKeyText(task.newMaster)},
                             {u"began"_s, toIsoText(task.began)},      {u"ended"_s, toIsoText(task.ended)},
                             {u"versionBefore"_s, task.versionBefore}, {u"versionAfter"_s, task.versionAfter}};
    return {{u"id"_s, job.id},
            {u"kind"_s, toString(job.order.kind)},
            {u"cluster"_s, job.order.cluster},
            {u"by"_s, job.order.by},
            {u"at"_s, toIsoText(job.order.at)},
            {u"windowSeconds"_s, qint64(job.order.window / 1s)},
            {u"created"_s, toIsoText(job.created)},
            {u"changed"_s, toIsoText(job.changed)},
            {u"state"_s, toString(job.state)},
            {u"stop"_s, enumWord(kJobStops, job.stop)},
            {u"phase"_s, enumWord(kTaskPhases, job.progress.phase)},
            {u"status"_s, job.status},
            {u"hasFailed"_s, job.hasFailed},
            {u"isPausedByFault"_s, job.isPausedByFault},
            {u"lacksCandidate"_s, job.plan.lacksCandidate},
            {u"warnings"_s, QJsonArray::fromStringList(job.plan.warnings)},
            {u"leftUndone"_s, QJsonArray::fromStringList(job.leftUndone)},
            {u"expectedVersion"_s, job.order.expectedVersion},
            {u"tasks"_s, tasks}};
}

QString taskText(const JobTask &task)
{
    return task.isSwitchover() ? u"switchover from %1 to %2"_s.arg(task.server.toString(), task.newMaster.toString())
                               : u"restart %1"_s.arg(task.server.toString());
}

QString jobLine(const Job &job)
{
    QString state = job.state == JobState::Done && !job.leftUndone.isEmpty() ? u"partly done"_s : toString(job.state);
    const qsizetype position = job.position();
    if (job.state == JobState::Scheduled)
        state += u" for %1, window %2"_s.arg(toIsoText(job.order.at), toHumanText(job.order.window));
    else if (job.state != JobState::Dropped && position < job.plan.tasks.size())
        state += u" at %1/%2, %3 (%4)"_s.arg(QString::number(position + 1), QString::number(job.plan.tasks.size()),
                                             taskText(job.plan.tasks.at(position)),
                                             enumWord(kTaskPhases, job.progress.phase));
    if (job.stop != JobStop::None)
        state += u", will %1 after this task"_s.arg(enumWord(kJobStops, job.stop));
    return u"Job %1, %2 of %3: %4%5"_s.arg(QString::number(job.id), toString(job.order.kind), job.order.cluster, state,
                                           job.status.isEmpty() ? QString() : u": "_s + job.status);
}

QString jobText(const Job &job)
{
    const bool isPreview = job.id == 0;
    QStringList lines{
        isPreview ? u"Plan for a %1 of %2"_s.arg(toString(job.order.kind).replace(u'-', u' '), job.order.cluster)
                  : jobLine(job)};
    for (const JobTask &task : job.plan.tasks) {
        const QString done = task.ended == Wall{}
            ? QString()
            : u": done at %1, in %2"_s.arg(toIsoText(task.ended), toHumanText(task.ended - task.began));
        const QString versions = task.versionAfter.isEmpty() ? QString()
            : task.versionAfter == task.versionBefore        ? u", still %1"_s.arg(task.versionAfter)
                                                      : u", from %1 to %2"_s.arg(task.versionBefore, task.versionAfter);
        lines << u"  %1. %2%3%4"_s.arg(QString::number(lines.size()), taskText(task), done, versions);
    }
    if (isPreview && !job.order.expectedVersion.isEmpty())
        lines << u"It pauses if a restarted server does not run %1."_s.arg(job.order.expectedVersion);
    for (const QString &warning : job.hasEnded() ? QStringList() : job.plan.warnings)
        lines << u"Warning: "_s + warning;
    if (isPreview && job.order.at != Wall{})
        lines << u"It starts at %1, and is planned again then."_s.arg(toIsoText(job.order.at));
    if (job.plan.lacksCandidate)
        lines << u"Note: while a server restarts, no replica could take over from the master."_s;
    return lines.join(u'\n');
}

} // namespace

QString authorText(const QString &user)
{
    return user == u"orchestrator" ? u"an operator"_s : user;
}

QString toString(JobKind kind)
{
    return enumWord(kJobKinds, kind);
}

QString toString(JobState state)
{
    return enumWord(kJobStates, state);
}

QString JobPlan::hash() const
{
    QStringList lines{QString::number(int(lacksCandidate))};
    for (const JobTask &task : tasks)
        lines << taskText(task);
    return QString::fromLatin1(
        QCryptographicHash::hash(lines.join(u'\n').toUtf8(), QCryptographicHash::Sha256).toHex());
}

qsizetype Job::position() const
{
    return std::count_if(plan.tasks.cbegin(), plan.tasks.cend(),
                         [](const JobTask &one) { return one.ended != Wall{}; });
}

QJsonObject toJson(const Job &job)
{
    QJsonArray servers;
    for (const InstanceKey &key : job.plan.servers)
        servers << key.toString();
    QJsonObject json = commonJson(job);
    json.insert(u"destination", jobKeyText(job.order.destination));
    json.insert(u"switchesBack", job.order.switchesBack);
    QJsonArray except;
    for (const InstanceKey &key : job.order.except)
        except << key.toString();
    json.insert(u"except", except);
    json.insert(u"exceptsMaster", job.order.exceptsMaster);
    json.insert(u"allowsUnprotected", job.order.allowsUnprotected);
    json.insert(u"requestId", job.order.requestId);
    json.insert(u"requestText", job.order.requestText);
    json.insert(u"master", jobKeyText(job.plan.master));
    json.insert(u"servers", servers);
    json.insert(u"progress", progressJson(job.progress));
    json.insert(u"drained", jobKeyText(job.drained));
    json.insert(u"upgradedTo", job.upgradedTo);
    json.insert(u"noticeNumber", job.noticeNumber);
    json.insert(u"hookOutput", job.hookOutput);
    return json;
}

Job jobFrom(const QJsonObject &json)
{
    JobPlan plan{jobKeyFrom(json[u"master"]), {}, {}, json[u"lacksCandidate"].toBool()};
    for (const QJsonValue key : json[u"servers"].toArray())
        plan.servers << jobKeyFrom(key);
    for (const QJsonValue task : json[u"tasks"].toArray())
        plan.tasks << JobTask{jobKeyFrom(task[u"server"]),       jobKeyFrom(task[u"newMaster"]),
                              jobTimeFrom(task[u"began"]),       jobTimeFrom(task[u"ended"]),
                              task[u"versionBefore"].toString(), task[u"versionAfter"].toString()};
    plan.warnings = json[u"warnings"].toVariant().toStringList();
    QList<InstanceKey> except;
    for (const QJsonValue key : json[u"except"].toArray())
        except << jobKeyFrom(key);
    return {json[u"id"].toInteger(),
            {enumFrom(kJobKinds, json[u"kind"], JobKind::Switchover), json[u"cluster"].toString(),
             jobKeyFrom(json[u"destination"]), json[u"switchesBack"].toBool(), jobTimeFrom(json[u"at"]),
             std::chrono::seconds(json[u"windowSeconds"].toInteger()), json[u"by"].toString(),
             json[u"requestId"].toString(), json[u"requestText"].toString(), except, json[u"exceptsMaster"].toBool(),
             json[u"expectedVersion"].toString(), json[u"allowsUnprotected"].toBool()},
            plan,
            enumFrom(kJobStates, json[u"state"], JobState::Dropped),
            enumFrom(kJobStops, json[u"stop"], JobStop::None),
            json[u"status"].toString(),
            jobTimeFrom(json[u"created"]),
            jobTimeFrom(json[u"changed"]),
            progressFrom(json[u"phase"], json[u"progress"]),
            jobKeyFrom(json[u"drained"]),
            json[u"upgradedTo"].toString(),
            json[u"noticeNumber"].toInteger(),
            json[u"hookOutput"].toString(),
            json[u"leftUndone"].toVariant().toStringList(),
            json[u"hasFailed"].toBool(),
            json[u"isPausedByFault"].toBool()};
}

QJsonObject publicJson(const Job &job, bool withHookOutput)
{
    const QString output = withHookOutput ? job.hookOutput : QString();
    QJsonObject json = commonJson(job);
    json.insert(u"hash", job.plan.hash());
    json.insert(u"line", jobLine(job));
    json.insert(u"hookOutput", output);
    json.insert(u"text",
                output.isEmpty() ? jobText(job) : jobText(job) + u"\nThe hook's output ends with:\n"_s + output);
    return json;
}

Result<Wall> parseJobTime(const QString &text, Wall now)
{
    if (text.startsWith(u'+') && text.size() > 1) {
        static const QRegularExpression afterUnit(uR"((?<=\D)(?=\d))"_s);
        for (const QString &part : text.mid(1).split(afterUnit)) {
            BATON_TRY(delay, parseSimpleDuration(part));
            now = std::min(now + delay, Wall(std::chrono::years(200)));
        }
        return now;
    }
    const QDateTime time = QDateTime::fromString(text, Qt::ISODate);
    if (!time.isValid() || time.timeSpec() == Qt::LocalTime)
        return Error{ErrorCode::InvalidArgument,
                     u"\"%1\" is not a time such as 2027-01-31T02:00Z, 2027-01-31T03:00+01:00 or +2h"_s.arg(text)};
    return Wall(std::chrono::milliseconds(time.toMSecsSinceEpoch()));
}

} // namespace baton

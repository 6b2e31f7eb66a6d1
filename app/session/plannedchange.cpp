// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/session/plannedchange.h"

#include "app/models/factroles.h"
#include "app/session/session.h"
#include "app/state/reading.h"

#include <QQmlEngine>

namespace baton {

using namespace ui;

namespace {

// Plans are requested by POST as well: a service may refuse GET for every operation that could change something
// (RequirePostForWrites).

/// The service probes before it plans.
constexpr std::chrono::minutes kPlanningPatience{1};
/// The answer comes when the change has ended, and the change may wait for replicas that are far behind.
constexpr std::chrono::hours kRunningPatience{1};

bool holds(const QList<PlannedStep> &steps, const PlannedStep &step)
{
    return std::any_of(steps.begin(), steps.end(), [&](const PlannedStep &other) { return other.does(step); });
}

/// The change that takes back one which moves no server; empty where there is none. Writes are not among them: a server may have been
/// read-only before it was made so.
QString oppositeOf(const QString &verb)
{
    static const std::pair<QStringView, QStringView> kPairs[] = {
        {u"stop-replica", u"start-replica"},
        {u"stop-replica-nice", u"start-replica"},
        {u"enable-gtid", u"disable-gtid"},
        {u"enable-semi-sync-master", u"disable-semi-sync-master"},
        {u"enable-semi-sync-replica", u"disable-semi-sync-replica"}};
    for (const auto &[one, other] : kPairs) {
        if (verb == one || verb == other)
            return (verb == one ? other : one).toString();
    }
    return {};
}

QVariantMap stepMap(const PlannedStep &step)
{
    return {{QStringLiteral("kind"), step.kind},
            {QStringLiteral("target"), step.target},
            {QStringLiteral("other"), step.other}};
}

} // namespace

void PlannedChange::componentComplete()
{
    listenTo(storeOf(this));
    const QQmlEngine *engine = qmlEngine(this);
    if (const Session *session = engine ? sessionOf(*engine) : nullptr) {
        connect(session, &Session::addressChanged, this, [this] { // the change belongs to the former service
            forget();
            enter(ChangeState::Idle);
        });
    }
}

QString PlannedChange::keyAt(qsizetype part) const
{
    if (part + 1 >= m_operation.size())
        return {};
    return InstanceKey{m_operation[part], m_operation[part + 1].toInt()}.toString();
}

void PlannedChange::forget()
{
    m_call = {};
    m_undoCall = {};
    m_recordCall = {};
    m_operation.clear();
    m_refusal = Refusal::None;
    m_message.clear();
    m_reason = {};
    m_plan = m_former = {};
    m_isSent = m_isRecorded = m_isUndoable = false;
    m_run = {};
    m_undoWhy.clear();
    m_undoes.clear();
}

void PlannedChange::enter(ChangeState::Value state)
{
    m_state = state;
    if (isConfirmable())
        m_masters = mastersNow();
    Q_EMIT changed();
}

void PlannedChange::close()
{
    if (m_state == ChangeState::Running)
        return;
    forget();
    enter(ChangeState::Idle);
}

void PlannedChange::send(const QString &parameter, const QString &value, std::chrono::milliseconds patience,
                         void (PlannedChange::*take)(const ApiAnswer &))
{
    QStringList path = m_operation;
    QList<std::pair<QString, QString>> query{{parameter, value}};
    if ((verb() == u"rejoin" || verb() == u"rebuild")
        && path.size() == 4) // a destination as host:port is no part of the path
        query = {{parameter, value}, {QStringLiteral("below"), path.takeLast()}};
    if (verb() == u"recover") // the service then checks at each step that nothing is lost
        query.append({QStringLiteral("accept-loss"), QStringLiteral("0")});
    m_call = apiFor(*this)->ask(ApiMethod::Post, path, [this, take](const ApiAnswer &answer) { (this->*take)(answer); },
                                {query, patience});
}

void PlannedChange::preview(const QStringList &operation)
{
    if (m_state == ChangeState::Running || operation.isEmpty())
        return;
    forget();
    m_operation = operation;
    const ApiClient *api = apiFor(*this);
    if (!api)
        return fail({ApiOutcome::NotReached, {}, {}}, ChangeState::Refused);
    send(QStringLiteral("plan"), QStringLiteral("1"), kPlanningPatience, &PlannedChange::takePlan);
    enter(ChangeState::Planning);
}

void PlannedChange::previewOn(const QString &key, const QString &verb, const QString &value)
{
    const auto parsed = InstanceKey::fromString(key);
    if (!parsed.ok())
        return;
    QStringList operation{verb, parsed->host, QString::number(parsed->port)};
    if (!value.isEmpty())
        operation << value;
    preview(operation);
}

void PlannedChange::previewSuccession(const QString &verb, const QString &key)
{
    const auto successor = InstanceKey::fromString(key);
    const KnownServerPtr server = successor.ok() ? fleet().find(*successor) : nullptr;
    const auto master = InstanceKey::fromString(server ? server->server.clusterName : QString());
    if (!master.ok())
        return;
    preview({verb, master->host, QString::number(master->port), successor->host, QString::number(successor->port)});
}

void PlannedChange::previewUndoOf(const QString &key)
{
    const QList<KnownOperation> &operations = fleet().operations;
    const auto last = std::find_if(operations.cbegin(), operations.cend(), [&key](const KnownOperation &one) {
        const QList<PlannedStep> steps = one.plan.steps();
        return one.successful && std::any_of(steps.cbegin(), steps.cend(), [&key](const PlannedStep &step) {
                   return step.target == key;
               });
    });
    const KnownPlan plan = last == operations.cend() ? KnownPlan() : last->plan;
    previewOpposite(key, plan.verb, plan.summary);
}

/// The service itself takes back moves only.
void PlannedChange::previewOpposite(const QString &key, const QString &verb, const Phrase &summary)
{
    const QString opposite = oppositeOf(verb);
    if (m_state == ChangeState::Running)
        return;
    previewOn(key, opposite.isEmpty() ? QStringLiteral("undo") : opposite);
    m_undoes = opposite.isEmpty() ? Phrase() : summary;
    Q_EMIT changed();
}

void PlannedChange::fail(const ApiAnswer &answer, ChangeState::Value state)
{
    m_refusal = refusalOf(answer.outcome);
    m_message = answer.message;
    m_reason = answer.reason;
    enter(state);
}

void PlannedChange::takePlan(const ApiAnswer &answer)
{
    if (answer.outcome != ApiOutcome::Done)
        return fail(answer, ChangeState::Refused);
    m_plan = readPlan(answer.details);
    if (m_plan.summary.isEmpty())
        m_plan.summary = answer.message;
    enter(ChangeState::Ready);
}

void PlannedChange::confirm(const QString &typedName)
{
    const QString name = nameToType();
    const ApiClient *api = apiFor(*this);
    if (!isConfirmable() || (!name.isEmpty() && typedName.trimmed() != name))
        return;
    if (!api)
        return fail({ApiOutcome::NotReached, {}, {}}, ChangeState::Refused);
    m_before.clear();
    for (const KnownOperation &known : fleet().operations)
        m_before << known.uid;
    for (const KnownRecovery &known : fleet().recoveries)
        m_before << known.uid;
    m_message.clear();
    m_warning.clear();
    m_former = {};
    m_isSent = true;
    m_confirmed << m_plan.hash;
    send(QStringLiteral("confirm"), m_plan.hash, kRunningPatience, &PlannedChange::takeEnd);
    enter(ChangeState::Running);
}

void PlannedChange::takeEnd(const ApiAnswer &answer)
{
    followRun();
    if (answer.outcome == ApiOutcome::Outdated) {
        m_former = std::exchange(m_plan, readPlan(answer.details));
        m_isSent = false;
        m_message = answer.message;
        return enter(ChangeState::Changed);
    }
    if (answer.outcome == ApiOutcome::Done) {
        m_message = answer.message;
        m_warning = answer.warning;
        m_isUndoable = m_undoes.isEmpty() && !oppositeOf(verb()).isEmpty();
        enter(ChangeState::Done);
        return askForUndo();
    }
    const bool isBegun = !m_run.uid.isEmpty();
    if (answer.outcome != ApiOutcome::NotReached)
        return fail(answer, isBegun ? ChangeState::Failed : ChangeState::Refused);
    // The change may have begun all the same: then the feed tells how it ends.
    fail(answer, isBegun ? ChangeState::Running : ChangeState::Unsure);
    refresh({});
}

QString PlannedChange::remarks() const
{
    const QString errors = m_run.errors.join(u"; ").replace(u'"', u'\'') + u'.';
    const qsizetype found = m_run.errors.isEmpty() ? -1 : m_warning.indexOf(errors);
    return found < 0 ? m_warning : m_warning.mid(found + errors.size()).trimmed();
}

/// Takes over what the feed told about the confirmed change; false when it told nothing.
bool PlannedChange::followRun()
{
    if (!m_isSent || m_isRecorded)
        return false;
    for (const KnownOperation &known : fleet().operations) {
        if (m_run.uid.isEmpty() ? known.askedFor == m_plan.hash && !m_before.contains(known.uid)
                                : known.uid == m_run.uid) {
            m_run = known;
            if (!known.plan.stages.isEmpty())
                m_plan = known.plan;
            return true;
        }
    }
    return false;
}

void PlannedChange::refresh(const Changes &changes)
{
    if (m_state == ChangeState::Idle)
        return;
    if (isConfirmable() && m_masters != mastersNow()) {
        m_plan = m_former = {};
        m_message.clear();
        return enter(ChangeState::Refused); // without a refusal: it is withdrawn
    }
    const ChangeState::Value before = m_state;
    const bool isSilent = m_refusal == Refusal::NotReached;
    const bool isFollowed = followRun();
    if (isFollowed) {
        if (m_state == ChangeState::Refused)
            m_state = ChangeState::Failed; // the answer came before the feed's message
        if (m_state == ChangeState::Unsure)
            m_state = ChangeState::Running;
        if (m_state == ChangeState::Running && isSilent && m_run.ended) {
            m_refusal = Refusal::None;
            m_message.clear();
            m_state = m_run.successful ? ChangeState::Done : ChangeState::Failed;
        }
    } else if (m_state == ChangeState::Running && (isSilent || !m_run.uid.isEmpty())) {
        m_state = ChangeState::Unsure; // a new snapshot, perhaps of another node, does not tell of it
    }
    // A node that loses the lead ends the change on its feed, neither done nor rolled back, and the next leader goes on.
    const bool isToldByFeed = m_run.ended ? m_run.successful || m_run.undone : isFollowed;
    if (m_isSent && !m_isRecorded && !isToldByFeed && (changes.recoveries || changes.operations || changes.everything))
        askForRecord();
    if (changes.operations || m_state != before)
        Q_EMIT changed();
    if (m_state == ChangeState::Done && (changes.operations || changes.recoveries || m_masters != mastersNow()))
        askForUndo();
}

/// Only the node that runs a change reports it on its feed, but every node has the record of a switchover or failover that has ended.
void PlannedChange::askForRecord()
{
    const QList<KnownRecovery> &recoveries = fleet().recoveries;
    const auto record = std::find_if(recoveries.cbegin(), recoveries.cend(), [this](const KnownRecovery &one) {
        return m_run.uid.isEmpty() ? one.failedKey == m_plan.oldMaster && !m_before.contains(one.uid)
                                   : one.uid == m_run.uid;
    });
    const ApiClient *api = apiFor(*this);
    if (!api || record == recoveries.cend() || record->state == RecoveryState::Running)
        return;
    m_recordCall = api->ask(ApiMethod::Get, {QStringLiteral("v2"), QStringLiteral("recovery"), record->uid},
                            [this](const ApiAnswer &answer) { takeRecord(answer.details.toObject()); });
}

void PlannedChange::takeRecord(const QJsonObject &dossier)
{
    const KnownRecovery record = FeedReader{store()->now(), fleet().clockAhead}.dossier(dossier);
    const KnownPlan plan = readPlan(dossier[u"plan"]);
    if (record.state == RecoveryState::Running || (record.uid != m_run.uid && plan.command != m_plan.command))
        return;
    m_call = {};
    m_plan = plan;
    m_run.uid = record.uid;
    m_run.steps = record.steps;
    m_run.errors = record.errors;
    m_isRecorded = m_run.ended = true;
    m_run.successful = record.state == RecoveryState::Succeeded;
    m_refusal = Refusal::None;
    m_message.clear();
    enter(m_run.successful ? ChangeState::Done : ChangeState::Failed);
}

QStringList PlannedChange::mastersNow() const
{
    QStringList masters;
    for (const PlannedStep &step : m_plan.steps()) {
        if (const KnownServerPtr server = fleet().find(step.target))
            masters << server->server.instance.replication.master.toString() << fleet().clusterOf(*server);
    }
    return masters;
}

/// Only the service can say whether the change can be undone, and that depends on the topology.
void PlannedChange::askForUndo()
{
    m_masters = mastersNow();
    const ApiClient *api = apiFor(*this);
    if (!api || verb() == u"undo" || !m_plan.moves || destroys())
        return;
    m_undoCall = api->ask(ApiMethod::Post, {QStringLiteral("undo"), m_operation.value(1), m_operation.value(2)},
                          [this](const ApiAnswer &answer) {
                              m_isUndoable = answer.outcome == ApiOutcome::Done;
                              m_undoWhy = m_isUndoable ? Phrase() : answer.message;
                              Q_EMIT changed();
                          },
                          {{{QStringLiteral("plan"), QStringLiteral("1")}}, kPlanningPatience});
}

QVariantList PlannedChange::warnings() const
{
    QVariantList list;
    for (const Phrase &warning : m_plan.warnings)
        list << textForQml(warning);
    return list;
}

QVariantList PlannedChange::otherMethods() const
{
    QVariantList list;
    for (const OtherMethod &other : m_plan.otherMethods)
        list << QVariantMap{{QStringLiteral("method"), other.method}, {QStringLiteral("why"), textForQml(other.why)}};
    return list;
}

/// A step with what the service has reported of it. The result of the whole change proves nothing about one step.
QVariantMap PlannedChange::rowOf(const PlannedStep &step) const
{
    const auto found =
        std::find_if(m_run.steps.cbegin(), m_run.steps.cend(), [&step](const KnownStep &one) { return one.is(step); });
    const KnownStep reported = found == m_run.steps.cend() ? KnownStep() : *found;
    // Past the point of no return a step runs even if it cannot be recorded.
    const bool allAreReported = m_isRecorded ? !m_run.successful : m_run.successful || m_run.undone;
    auto progress = valueOf(reported.state, allAreReported ? StepProgress::Skipped : StepProgress::Planned);
    const bool isOver =
        m_state == ChangeState::Done || m_state == ChangeState::Failed || m_state == ChangeState::Unsure;
    if (isOver && (progress == StepProgress::Planned || progress == StepProgress::Started))
        progress = StepProgress::Unknown;
    const MaybeMs took = reported.started && reported.ended ? MaybeMs(*reported.ended - *reported.started) : MaybeMs();
    QVariantMap row = stepMap(step);
    row.insert({{QStringLiteral("why"), textForQml(step.why)},
                {QStringLiteral("budgetMs"), step.budgetMs},
                {QStringLiteral("tookMs"), orNull(took)},
                {QStringLiteral("progress"), int(progress)},
                {QStringLiteral("outcome"), reported.outcome},
                {QStringLiteral("unreachable"), reported.isUnreachable},
                {QStringLiteral("forecast"), false},
                {QStringLiteral("noReturn"), false},
                {QStringLiteral("isNew"), !m_former.stages.isEmpty() && !holds(m_former.steps(), step)}});
    return row;
}

QVariantList PlannedChange::steps() const
{
    QVariantList list;
    // A plan that was made again at a checkpoint lacks the steps before it.
    const QList<PlannedStep> planned = m_plan.steps();
    for (const KnownStep &earlier : m_run.steps) {
        if (std::none_of(planned.cbegin(), planned.cend(),
                         [&earlier](const PlannedStep &one) { return earlier.is(one); }))
            list << rowOf({earlier.id, earlier.kind, earlier.target, earlier.other, earlier.why, 0});
    }
    // A step that only waits is reported when it ends. It runs as soon as the stages before it have ended.
    bool isDue = m_state == ChangeState::Running && !m_run.uid.isEmpty() && !m_run.ended;
    for (const PlannedStage &stage : m_plan.stages) {
        bool isFirst = true;
        const bool runs = isDue;
        for (const PlannedStep &step : stage.steps) {
            QVariantMap row = rowOf(step);
            const int progress = row.value(QStringLiteral("progress")).toInt();
            if (runs && progress == StepProgress::Planned)
                row.insert(QStringLiteral("progress"), int(StepProgress::Started));
            isDue = isDue && progress == StepProgress::Done;
            row.insert(QStringLiteral("forecast"), stage.forecast);
            row.insert(QStringLiteral("noReturn"), std::exchange(isFirst, false) && stage.pointOfNoReturn);
            list << row;
        }
    }
    return list;
}

QVariantList PlannedChange::differences() const
{
    QVariantList list;
    const QList<PlannedStep> now = m_plan.steps();
    for (const PlannedStep &step : m_former.steps()) {
        if (!holds(now, step))
            list << stepMap(step);
    }
    return list;
}

QVariant PlannedChange::outageMs() const
{
    return orNull(m_plan.outageMs);
}

/// From the step that stopped writes to the end of the one that allows them again.
QVariant PlannedChange::measuredOutageMs() const
{
    std::optional<qint64> stopped;
    for (const KnownStep &step : m_run.steps) {
        if (step.kind == u"set-read-only" || step.kind == u"end-writing")
            stopped = step.started;
        if (step.kind == u"set-writeable" && step.state == u"done" && stopped && step.ended)
            return *step.ended - *stopped;
    }
    return QVariant::fromValue(nullptr);
}

QVariantList PlannedChange::candidates() const
{
    QVariantList list;
    for (const PlannedCandidate &one : m_plan.candidates)
        list << QVariantMap{{QStringLiteral("key"), one.key},
                            {QStringLiteral("rank"), one.rank},
                            {QStringLiteral("why"), textForQml(one.why)},
                            {QStringLiteral("chosen"), one.isChosen}};
    return list;
}

QString PlannedChange::command() const
{
    return m_plan.command.isEmpty() ? QString() : QStringLiteral("baton -c ") + m_plan.command;
}

bool PlannedChange::replacesMaster() const
{
    return std::any_of(m_plan.candidates.begin(), m_plan.candidates.end(),
                       [](const PlannedCandidate &one) { return one.isChosen; });
}

bool PlannedChange::destroys() const
{
    const QList<PlannedStep> steps = m_plan.steps();
    const auto erases = [](const PlannedStep &step) {
        return step.kind == u"erase-errant" || step.kind == u"purge-logs";
    };
    return verb() == u"rebuild" || std::any_of(steps.cbegin(), steps.cend(), erases);
}

/// The session that the service names as the reason, and the server that it names last before that.
QVariant PlannedChange::obstacle() const
{
    const QJsonValue args = m_reason[u"args"];
    if (m_reason[u"code"].toString() != u"blocked-by-session" || args[2].toString().isEmpty())
        return QVariant::fromValue(nullptr);
    return QVariantMap{{QStringLiteral("key"), args[0].toString()}, {QStringLiteral("session"), args[2].toString()}};
}

QString PlannedChange::nameToType() const
{
    if (!m_plan.danger.isUndefined())
        return m_plan.danger[u"name"].toString();
    if (destroys())
        return titleOf(fleet(), InstanceKey::fromString(serverKey()).valueOr({}));
    return m_plan.outageMs || replacesMaster() ? fleet().aliasOf(m_plan.cluster) : QString();
}

} // namespace baton

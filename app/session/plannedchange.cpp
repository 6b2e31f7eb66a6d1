// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/session/plannedchange.h"

#include "app/models/factroles.h"
#include "app/session/session.h"

#include <QQmlEngine>
#include <QRegularExpression>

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
    m_operation.clear();
    m_refusal = Refusal::None;
    m_message.clear();
    m_plan = m_former = {};
    m_isSent = m_isUndoable = false;
    m_run = {};
    m_undoWhy.clear();
    m_undoes.clear();
}

void PlannedChange::enter(ChangeState::Value state)
{
    m_state = state;
    Q_EMIT changed();
}

void PlannedChange::close()
{
    if (m_state == ChangeState::Running)
        return;
    forget();
    enter(ChangeState::Idle);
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
    m_call = api->ask(ApiMethod::Post, m_operation, [this](const ApiAnswer &answer) { takePlan(answer); },
                      {{{QStringLiteral("plan"), QStringLiteral("1")}}, kPlanningPatience});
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
void PlannedChange::previewOpposite(const QString &key, const QString &verb, const QString &summary)
{
    const QString opposite = oppositeOf(verb);
    if (m_state == ChangeState::Running)
        return;
    previewOn(key, opposite.isEmpty() ? QStringLiteral("undo") : opposite);
    m_undoes = opposite.isEmpty() ? QString() : summary;
    Q_EMIT changed();
}

void PlannedChange::fail(const ApiAnswer &answer, ChangeState::Value state)
{
    m_refusal = refusalOf(answer.outcome);
    m_message = answer.message;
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
    m_message.clear();
    m_former = {};
    m_isSent = true;
    m_confirmed << m_plan.hash;
    m_call = api->ask(ApiMethod::Post, m_operation, [this](const ApiAnswer &answer) { takeEnd(answer); },
                      {{{QStringLiteral("confirm"), m_plan.hash}}, kRunningPatience});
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

/// Takes over what the feed told about the confirmed change; false when it told nothing.
bool PlannedChange::followRun()
{
    if (!m_isSent)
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
    const ChangeState::Value before = m_state;
    const bool isSilent = m_refusal == Refusal::NotReached;
    if (followRun()) {
        if (m_state == ChangeState::Refused)
            m_state = ChangeState::Failed; // the answer came before the feed's message
        if (m_state == ChangeState::Unsure)
            m_state = ChangeState::Running;
        if (m_state == ChangeState::Running && isSilent && m_run.ended) {
            m_refusal = Refusal::None;
            m_message.clear();
            m_state = m_run.successful ? ChangeState::Done : ChangeState::Failed;
        }
    } else if (m_state == ChangeState::Running && isSilent) {
        m_state = ChangeState::Unsure; // a new snapshot, perhaps of another node, does not tell of it
    }
    if (changes.operations || m_state != before)
        Q_EMIT changed();
    if (m_state == ChangeState::Done && (changes.operations || changes.recoveries || m_masters != mastersNow()))
        askForUndo();
}

QStringList PlannedChange::mastersNow() const
{
    QStringList masters;
    for (const PlannedStep &step : m_plan.steps()) {
        if (const KnownServerPtr server = fleet().find(step.target))
            masters << server->server.instance.replication.master.toString();
    }
    return masters;
}

/// Only the service can say whether the change can be undone, and that depends on the topology.
void PlannedChange::askForUndo()
{
    m_masters = mastersNow();
    const ApiClient *api = apiFor(*this);
    if (!api || verb() == u"undo" || !m_plan.moves)
        return;
    m_undoCall = api->ask(ApiMethod::Post, {QStringLiteral("undo"), m_operation.value(1), m_operation.value(2)},
                          [this](const ApiAnswer &answer) {
                              m_isUndoable = answer.outcome == ApiOutcome::Done;
                              m_undoWhy = m_isUndoable ? QString() : answer.message;
                              Q_EMIT changed();
                          },
                          {{{QStringLiteral("plan"), QStringLiteral("1")}}, kPlanningPatience});
}

QVariantList PlannedChange::otherMethods() const
{
    QVariantList list;
    for (const OtherMethod &other : m_plan.otherMethods)
        list << QVariantMap{{QStringLiteral("method"), other.method}, {QStringLiteral("why"), other.why}};
    return list;
}

StepProgress::Value PlannedChange::progressOf(const PlannedStep &step, qint64 &tookMs) const
{
    for (const KnownStep &begun : m_run.steps) {
        // A plan that is made again may number its steps anew.
        if (begun.id != step.id || begun.kind != step.kind || begun.target != step.target)
            continue;
        tookMs = begun.started && begun.ended ? *begun.ended - *begun.started : -1;
        const auto progress = valueOf(begun.state, StepProgress::Planned);
        return m_state == ChangeState::Done && progress == StepProgress::Started ? StepProgress::Done : progress;
    }
    return m_state == ChangeState::Done ? StepProgress::Done : StepProgress::Planned;
}

QVariantList PlannedChange::steps() const
{
    QVariantList list;
    const QList<PlannedStep> former = m_former.steps();
    for (const PlannedStage &stage : m_plan.stages) {
        bool isFirst = true;
        for (const PlannedStep &step : stage.steps) {
            qint64 tookMs = -1;
            const StepProgress::Value progress = progressOf(step, tookMs);
            QVariantMap map = stepMap(step);
            map.insert({{QStringLiteral("why"), step.why},
                        {QStringLiteral("budgetMs"), step.budgetMs},
                        {QStringLiteral("tookMs"), tookMs < 0 ? QVariant::fromValue(nullptr) : QVariant(tookMs)},
                        {QStringLiteral("progress"), int(progress)},
                        {QStringLiteral("forecast"), stage.forecast},
                        {QStringLiteral("noReturn"), stage.pointOfNoReturn && isFirst},
                        {QStringLiteral("isNew"), !former.isEmpty() && !holds(former, step)}});
            list << map;
            isFirst = false;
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
        if (step.kind == u"set-writeable" && stopped && step.ended)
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
                            {QStringLiteral("why"), one.why},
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
    static const QRegularExpression kSession(QStringLiteral("\\bsession (\\d+) of "));
    const QString said = (QStringList(m_message) + m_run.errors).join(u'\n');
    const QRegularExpressionMatch session = kSession.match(said);
    const QString before = said.left(session.capturedStart());
    std::pair<qsizetype, QString> nearest{-1, {}};
    for (const InstanceKey &key : fleet().members.value(m_plan.cluster)) {
        const QRegularExpression named(
            QStringLiteral("(?<![\\w.-])%1(?!\\d)").arg(QRegularExpression::escape(key.toString())));
        nearest = std::max(nearest, std::pair(before.lastIndexOf(named), key.toString()));
    }
    const bool isStopped = m_state == ChangeState::Failed || m_state == ChangeState::Refused;
    const bool isGuess = before.contains(u"one of these");
    if (!isStopped || isGuess || !session.hasMatch() || nearest.first < 0 || verb() == u"kill-session")
        return QVariant::fromValue(nullptr);
    return QVariantMap{{QStringLiteral("key"), nearest.second}, {QStringLiteral("session"), session.captured(1)}};
}

QString PlannedChange::nameToType() const
{
    if (destroys())
        return titleOf(fleet(), InstanceKey::fromString(serverKey()).valueOr({}));
    return m_plan.outageMs || replacesMaster() ? fleet().aliasOf(m_plan.cluster) : QString();
}

} // namespace baton

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/queries/customqueries.h"

#include "server/discovery/queries/lagquery.h"
#include "server/mysql/dialect.h"
#include "server/mysql/servererror.h"

#include <array>

namespace baton {

namespace {

/// Takes an answer over; returns what is wrong with it. No row, NULL and an empty text are no answer: what was known before stays.
using Taker = QString (*)(const std::optional<QString> &, CustomQueryResults &);

template<std::optional<QString> CustomQueryResults::*member>
QString takeText(const std::optional<QString> &cell, CustomQueryResults &results)
{
    if (cell && !cell->isEmpty())
        results.*member = *cell;
    return {};
}

QString takeLag(const std::optional<QString> &cell, CustomQueryResults &results)
{
    const auto seconds = parseLag(cell);
    if (!seconds.ok())
        return seconds.error().message;
    results.lagSeconds = *seconds;
    results.lagAnswered = true;
    return {};
}

QString takePriority(const std::optional<QString> &cell, CustomQueryResults &results)
{
    if (!cell)
        return {};
    bool isNumber = false;
    const int priority = cell->toInt(&isNumber);
    if (!isNumber)
        return QStringLiteral("\"%1\" is not a number").arg(*cell);
    results.semiSyncPriority = priority;
    return {};
}

QString takeRule(const std::optional<QString> &cell, CustomQueryResults &results)
{
    if (!cell || cell->isEmpty())
        return {};
    const auto rule = parsePromotionRule(*cell);
    if (!rule.ok())
        return rule.error().message;
    if (*rule == PromotionRule::Must)
        return QStringLiteral("the promotion rule must cannot be given by a query; use prefer");
    results.promotionRule = *cell;
    return {};
}

QString takePseudoGtid(const std::optional<QString> &cell, CustomQueryResults &results)
{
    if (cell)
        results.pseudoGtid = *cell == u"1";
    return {};
}

struct Question {
    const char16_t *key;
    QString CustomQueries::*query;
    bool ofRootsOnly;
    Taker take;
};
// The lag is asked last: it is the query that most often waits for something.
constexpr std::array kQuestions{
    Question{u"DetectInstanceAliasQuery", &CustomQueries::instanceAlias, false,
             takeText<&CustomQueryResults::instanceAlias>},
    Question{u"DetectDataCenterQuery", &CustomQueries::dataCenter, false, takeText<&CustomQueryResults::dataCenter>},
    Question{u"DetectRegionQuery", &CustomQueries::region, false, takeText<&CustomQueryResults::region>},
    Question{u"DetectPhysicalEnvironmentQuery", &CustomQueries::physicalEnvironment, false,
             takeText<&CustomQueryResults::physicalEnvironment>},
    Question{u"DetectPromotionRuleQuery", &CustomQueries::promotionRule, false, takeRule},
    Question{u"DetectSemiSyncEnforcedQuery", &CustomQueries::semiSyncEnforced, false, takePriority},
    Question{u"DetectPseudoGTIDQuery", &CustomQueries::pseudoGtid, false, takePseudoGtid},
    Question{u"DetectClusterAliasQuery", &CustomQueries::clusterAlias, true,
             takeText<&CustomQueryResults::clusterAlias>},
    Question{u"DetectClusterDomainQuery", &CustomQueries::clusterDomain, true,
             takeText<&CustomQueryResults::clusterDomain>},
    Question{u"ReplicationLagQuery", &CustomQueries::lag, false, takeLag},
};

QString statementOf(const Question &question, const CustomQueries &queries)
{
    QString text = (queries.*question.query).trimmed();
    while (text.endsWith(u';'))
        text = text.chopped(1).trimmed();
    return text;
}

bool tookTooLong(int number)
{
    constexpr int kMariaDbLimit = 1969, kMySqlLimit = 3024, kKilled = 1317;
    return number == kMariaDbLimit || number == kMySqlLimit || number == kKilled || isConnectionError(number);
}

void learnFailure(const QString &key, const Error &error, const CustomQueryLimits &limits, CustomQueryMemory &memory,
                  Mono now)
{
    const QString what = tookTooLong(error.native)
        ? QStringLiteral("takes longer than %1 and is asked again in %2 (%3)")
              .arg(toHumanText(limits.perQuery), toHumanText(limits.rest), error.message)
        : QStringLiteral("fails and is asked again in %1: %2").arg(toHumanText(limits.rest), error.message);
    memory.resting.insert(key, {now + limits.rest, key + u' ' + what});
}

/// Asks `questions` in one round trip. Returns how many of them, from the front, need not be asked again now.
qsizetype askSome(Session &session, const CustomQueries &queries, const CustomQueryLimits &limits,
                  const Instance &server, const QList<const Question *> &questions, CustomQueryMemory &memory,
                  const Clock &clock)
{
    QStringList statements{statementLimit(dialectFor(server.version), double(limits.perQuery.count()) / 1e6)};
    for (const Question *question : questions)
        statements << statementOf(*question, queries);
    const Answer answer = session.ask(statements.join(QStringLiteral(";\n")));
    const qsizetype answered = std::min(std::max<qsizetype>(0, answer.sets.size() - 1), questions.size());
    for (qsizetype i = 0; i < answered; ++i) {
        const QString key = QString::fromUtf16(questions.at(i)->key);
        const ResultSet &set = answer.sets.at(i + 1);
        const QString wrong = questions.at(i)->take(set.first(), memory.results);
        if (wrong.isEmpty())
            memory.resting.remove(key);
        else
            memory.resting.insert(key, {kNever, key + QStringLiteral(": ") + wrong});
    }
    if (!answer.error)
        return questions.size();
    // Without even the first set nothing was asked: the connection failed, and the probe tells about that.
    if (answer.sets.isEmpty())
        return questions.size();
    if (answered < questions.size())
        learnFailure(QString::fromUtf16(questions.at(answered)->key), *answer.error, limits, memory, clock.now());
    return isConnectionError(answer.error->native) ? questions.size() : answered + 1;
}

} // namespace

bool CustomQueries::any() const
{
    return std::any_of(kQuestions.begin(), kQuestions.end(),
                       [this](const Question &question) { return !(this->*question.query).trimmed().isEmpty(); });
}

CustomQueryResults askCustomQueries(Session &session, const CustomQueries &queries, const CustomQueryLimits &limits,
                                    const Instance &server, bool isRoot, CustomQueryMemory &memory, const Clock &clock)
{
    QList<const Question *> left;
    for (const Question &question : kQuestions) {
        const QString key = QString::fromUtf16(question.key);
        const bool rests = clock.now() < memory.resting.value(key).until;
        if (!statementOf(question, queries).isEmpty() && !rests && (isRoot || !question.ofRootsOnly))
            left << &question;
    }
    memory.results.lagSeconds.reset();
    memory.results.lagAnswered = false;
    while (!left.isEmpty())
        left.remove(0, askSome(session, queries, limits, server, left, memory, clock));
    memory.results.haveRun = true;
    memory.results.troubles.clear();
    for (const CustomQueryMemory::Rest &rest : std::as_const(memory.resting))
        memory.results.troubles << rest.trouble;
    memory.results.troubles.sort();
    return memory.results;
}

} // namespace baton

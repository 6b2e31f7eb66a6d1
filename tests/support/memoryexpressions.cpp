// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
//
// The statements that concern a session of a server in memory: its variables, its user locks, and expressions with them.
#include "tests/support/memoryanswers.h"

#include <QRegularExpression>

namespace baton::test {

using namespace Qt::StringLiterals;

QStringList splitSql(const QString &text, QChar separator)
{
    QStringList parts{QString()};
    bool quoted = false;
    int depth = 0;
    for (const QChar one : text) {
        quoted = quoted != (one == u'\'');
        depth += quoted ? 0 : int(one == u'(') - int(one == u')');
        if (one == separator && !quoted && depth == 0)
            parts << QString();
        else
            parts.last() += one;
    }
    for (QString &part : parts)
        part = part.trimmed();
    parts.removeAll(QString());
    return parts;
}

QString unquoted(const QString &text)
{
    return text.startsWith(u'\'') ? text.mid(1).chopped(1).replace(u"''"_s, u"'"_s) : text;
}

QStringList statementsIn(const QString &text)
{
    const qsizetype compound = text.indexOf(u"BEGIN NOT ATOMIC");
    return compound < 0 ? splitSql(text, u';') : splitSql(text.left(compound), u';') << text.mid(compound);
}

namespace {

using Value = std::optional<QString>; ///< nothing: NULL

constexpr int kNotUnderstood = 1064;
constexpr int kNoSuchVariable = 1193;
constexpr int kWrongValue = 1231;

Value truth(bool is)
{
    return QString::number(int(is));
}

bool isTrue(const Value &value)
{
    return value && value->toLongLong() != 0;
}

class SessionStatement
{
public:
    SessionStatement(MemoryServer &server, const Neighbours &others, MemoryConnection &session, SteadyTime &due)
        : m_server(server)
        , m_others(others)
        , m_session(session)
        , m_due(due)
    {
    }

    Result<ResultSet> run(const QString &statement)
    {
        const QString rest = statement.section(u' ', 1);
        if (statement.startsWith(u"SET NAMES "))
            return ResultSet();
        QStringList columns;
        ResultSet::Row row;
        for (const QString &item : splitSql(rest, u',')) {
            if (statement.startsWith(u"SET ")) {
                const QString name = item.section(u'=', 0, 0).trimmed(), value = item.section(u'=', 1).trimmed();
                BATON_CHECK(name.startsWith(u"GLOBAL ") ? setGlobal(name, value) : set(name.section(u' ', -1), value));
                continue;
            }
            const qsizetype as = item.lastIndexOf(u" AS ");
            BATON_TRY(value, evaluate(as < 0 ? item : item.first(as), item));
            columns << (as < 0 ? item : item.sliced(as + 4));
            row << value;
        }
        return statement.startsWith(u"SELECT ") ? ResultSet(columns, {row}) : ResultSet();
    }

private:
    Status setGlobal(const QString &name, const QString &expression)
    {
        BATON_TRY(value, evaluate(expression));
        if (!value)
            return errorOf(kWrongValue, u"%1 can't be set to the value of 'NULL'"_s.arg(name));
        const Answer answer = answerTo(m_server, m_others, u"SET %1 = %2"_s.arg(name, *value));
        return answer.error ? Status(*answer.error) : Status(Done{});
    }

    Status set(const QString &name, const QString &expression)
    {
        static const QStringList kWithoutEffect{u"sql_mode"_s, u"character_set_client"_s, u"collation_connection"_s,
                                                u"max_execution_time"_s, u"max_statement_time"_s};
        if (kWithoutEffect.contains(name))
            return Done{};
        const bool isDefault = expression == u"DEFAULT";
        BATON_TRY(value, isDefault ? Result<Value>(Value()) : evaluate(expression));
        const auto seconds = value ? std::optional<Duration>(std::chrono::seconds(value->toLongLong())) : std::nullopt;
        if (name.startsWith(u'@'))
            m_session.userVariables[name] = value;
        else if (name == u"lock_wait_timeout")
            m_session.lockWaitTimeout = seconds;
        else if (name == u"wait_timeout")
            m_session.waitTimeout = seconds;
        else if (name == u"sql_log_bin")
            m_session.logs = isDefault || isTrue(value);
        else if (name == u"default_master_connection" && m_server.isMariaDb())
            m_session.link = value.value_or(QString());
        else if (name != u"autocommit")
            return errorOf(kNoSuchVariable, u"Unknown system variable '%1'"_s.arg(name));
        else if (value && value->toLongLong() > 1)
            return errorOf(kWrongValue, u"Variable 'autocommit' can't be set to the value of '%1'"_s.arg(*value));
        return Done{};
    }

    /// What is no literal, comparison or known function is left to the server, as the item of a SELECT.
    Result<Value> evaluate(const QString &expression, const QString &item = {})
    {
        static const QRegularExpression kIsNull(u"^(.*) IS (NOT )?NULL$"_s);
        static const QRegularExpression kLiteral(uR"(^(\d+|'([^']|'')*')$)"_s);
        static const QRegularExpression kCall(uR"(^(IF|SLEEP|CONNECTION_ID|\w+_LOCK)\((.*)\)$)"_s);
        static const QRegularExpression kSessionIs(
            uR"(^EXISTS \(SELECT 1 FROM information_schema.PROCESSLIST WHERE ID = (\d+) AND STATE LIKE '([^']*)'(?: AND TIME <= (\d+))?\)$)"_s);
        if (const auto session = kSessionIs.match(expression); session.hasMatch())
            return truth(hasSession(session.captured(1), session.captured(2), session.captured(3)));
        if (const QStringList sides = splitSql(expression, u'='); sides.size() == 2) {
            BATON_TRY(left, evaluate(sides.first()));
            BATON_TRY(right, evaluate(sides.last()));
            return left && right ? truth(left == right) : Value();
        }
        if (const auto test = kIsNull.match(expression); test.hasMatch()) {
            BATON_TRY(value, evaluate(test.captured(1)));
            return truth(value.has_value() == test.hasCaptured(2));
        }
        if (expression == u"NULL")
            return Value();
        if (kLiteral.match(expression).hasMatch())
            return Value(unquoted(expression));
        if (const auto call = kCall.match(expression); call.hasMatch())
            return this->call(call.captured(1), splitSql(call.captured(2), u','));
        if (expression.startsWith(u'@') && !expression.startsWith(u"@@"))
            return m_session.userVariables[expression];
        const QString named = item.contains(u" AS ") ? item : expression + u" AS "_s + expression.section(u'.', -1);
        const Answer answer = answerTo(m_server, m_others, u"SELECT "_s + named);
        return answer.error ? Result<Value>(*answer.error) : answer.sets.first().first();
    }

    bool hasSession(const QString &id, QString state, const QString &mostSeconds) const
    {
        const QRegularExpression like(QRegularExpression::anchoredPattern(state.replace(u'%', u".*"_s)));
        const ResultSet list = processListOf(m_server, m_others);
        for (qsizetype row = 0; row < list.size(); ++row) {
            if (list.text(u"Id", row) == id && like.match(list.text(u"State", row)).hasMatch())
                return mostSeconds.isEmpty() || list.number(u"Time", row) <= mostSeconds.toInt();
        }
        return false;
    }

    Result<Value> sleep(double seconds)
    {
        const SteadyTime end = m_session.since + std::chrono::milliseconds(qRound(1000 * seconds));
        if (steadyNow() >= end)
            return truth(false);
        m_due = std::min(m_due, end);
        return errorOf(kWaits, u"User sleep"_s);
    }

    Result<Value> call(const QString &function, const QStringList &arguments)
    {
        if (function == u"CONNECTION_ID")
            return Value(QString::number(m_session.id));
        if (function == u"SLEEP")
            return sleep(arguments.value(0).toDouble());
        BATON_TRY(first, evaluate(arguments.value(0)));
        if (function == u"IF")
            return evaluate(arguments.value(isTrue(first) ? 1 : 2));
        const QString lock = first.value_or(QString());
        const auto holder = std::ranges::find_if(std::as_const(m_server.connections), [&](const auto &one) {
            return one->userLocks.contains(lock) && (!m_server.sharesUserLocks || one->id == m_session.id);
        });
        const bool isFree = holder == m_server.connections.cend();
        if (function == u"IS_USED_LOCK")
            return isFree ? Value() : Value(QString::number((*holder)->id));
        if (function == u"IS_FREE_LOCK")
            return truth(isFree);
        if (function == u"RELEASE_LOCK")
            return isFree ? Value() : truth(m_session.userLocks.removeOne(lock));
        if (function != u"GET_LOCK")
            return errorOf(kNotUnderstood, u"The fleet in memory does not know: "_s + function);
        if (isFree || (*holder)->id == m_session.id) {
            m_session.userLocks << lock;
            return truth(true);
        }
        const SteadyTime end = m_session.since + std::chrono::seconds(arguments.value(1).toInt());
        if (steadyNow() >= end)
            return truth(false);
        m_due = std::min(m_due, end);
        return errorOf(kWaits, kWaitsForUserLock.toString());
    }

    MemoryServer &m_server;
    const Neighbours &m_others;
    MemoryConnection &m_session;
    SteadyTime &m_due;
};

} // namespace

Answer answerInSession(MemoryServer &server, const Neighbours &others, MemoryConnection &session,
                       const QString &statement, SteadyTime &due)
{
    const Result<ResultSet> result = SessionStatement(server, others, session, due).run(statement);
    return result.ok() ? Answer{{*result}, {}} : Answer{{}, result.error()};
}

} // namespace baton::test

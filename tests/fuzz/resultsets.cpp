// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/json/instancejson.h"
#include "server/mysql/logs/logreader.h"
#include "server/mysql/probe/probescript.h"
#include "tests/fuzz/fuzz.h"
#include "tests/support/scriptedsession.h"

#include <QJsonDocument>

using namespace baton;
using namespace baton::test;

namespace {

/// Result sets as text: a cell a line, column and value with a tab between (no tab: NULL); `-` ends a row, `=` a set, and
/// `! NUMBER` is where the server refuses to go on. Columns are those of the set's first row.
struct Answers {
    QList<ResultSet> sets;
    std::optional<Error> error;
};

class AnswerText
{
public:
    Answers read(const QStringList &lines)
    {
        for (const QString &line : lines) {
            if (line == u"-") {
                endRow();
            } else if (line == u"=") {
                endSet();
            } else if (line.startsWith(u"! ")) {
                m_answers.error = ScriptedSession::error(line.mid(2).toInt());
                break;
            } else {
                if (m_rows.isEmpty())
                    m_columns.append(line.section(u'\t', 0, 0));
                m_row.append(line.contains(u'\t') ? std::optional(line.section(u'\t', 1)) : std::nullopt);
            }
        }
        endSet();
        return m_answers;
    }

private:
    void endRow()
    {
        if (!m_row.isEmpty())
            m_rows.append(std::exchange(m_row, {}));
    }
    void endSet()
    {
        endRow();
        m_answers.sets.append(ResultSet(std::exchange(m_columns, {}), std::exchange(m_rows, {})));
    }

    Answers m_answers;
    QStringList m_columns;
    ResultSet::Row m_row;
    QList<ResultSet::Row> m_rows;
};

Instance known()
{
    Instance instance;
    instance.key = {QStringLiteral("db1"), 3306};
    return instance;
}

void checkInstance(const Instance &read)
{
    FUZZ_LAW(read.key == known().key);
    FUZZ_LAW(std::is_sorted(read.replicas.begin(), read.replicas.end()));
    for (const InstanceKey &key : read.replicas)
        FUZZ_LAW(key.isValid() && read.replicas.count(key) == 1);
    FUZZ_LAW(read.replication.secondsBehindMaster.value_or(0) >= 0);
}

void checkWritten(const Instance &read)
{
    Server server;
    server.instance = read;
    const QByteArray json = toJson(server, WireContext{});
    QJsonParseError error;
    const QJsonObject object = QJsonDocument::fromJson(json, &error).object();
    FUZZ_LAW(error.error == QJsonParseError::NoError && serverFromJson(object).ok());
}

/// However much of an answer arrives, it is read.
void checkAnswers(const ProbeMemory &memory, const QList<ResultSet> &sets)
{
    const ProbeScript script = composeScript(memory);
    FUZZ_LAW(!script.sections.isEmpty() && script.sections.first() == Section::Vital);
    for (qsizetype count = 0; count <= sets.size() && count <= script.sections.size(); ++count)
        checkInstance(readAnswers(script, sets.first(count), known()));
    const Instance once = readAnswers(script, sets, known());
    checkWritten(once);
    // Reading it once more on top of it finds nothing new.
    FUZZ_LAW(readAnswers(script, sets, once).replicas == once.replicas);
}

void checkProbe(ProbeMemory memory, const Answers &answers)
{
    ScriptedSession session;
    for (int i = 0; i < 4; ++i)
        session.then(answers.sets, answers.error);
    const ProbeResult result = probe(session, memory, known());
    FUZZ_LAW(!result.complete || result.answered);
    FUZZ_LAW(result.complete || result.error.has_value());
    FUZZ_LAW(!result.answered || result.instance.version.flavor() != Flavor::Unknown);
    FUZZ_LAW(memory.refused.size() == memory.refusedTexts.size());
    FUZZ_LAW(!memory.refused.contains(int(Section::ReplicaStatus)));
    if (result.answered)
        checkInstance(result.instance);
}

/// Reading a log ends, whatever the server answers.
void checkLogs(const QList<ResultSet> &sets)
{
    ScriptedSession session;
    qsizetype rows = 0;
    for (const ResultSet &set : sets) {
        session.then({set});
        rows += set.size();
    }
    const auto names = binaryLogNames(session);
    LogReader reader(session, LogKind::Binary, names.valueOr({}), 3);
    for (qsizetype events = 0;; ++events) {
        const auto event = reader.next();
        if (!event.ok() || !*event)
            break;
        FUZZ_LAW(events <= rows);
    }
    ScriptedSession relay;
    for (const ResultSet &set : sets)
        relay.then({set});
    const auto relays = relayLogNames(relay, sets.first().text(QStringLiteral("Log_name")));
    FUZZ_LAW(!relays.ok() || relays->size() <= 100'000);
}

} // namespace

/// First line: the version Baton takes the server for; then the result sets.
extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const QStringList lines = inputLines(data, size, 1);
    const Answers answers = AnswerText().read(lines.mid(1));
    ProbeMemory memory;
    memory.version = ServerVersion::parse(lines.first(), {});
    checkAnswers(memory, answers.sets);
    checkProbe(memory, answers);
    checkLogs(answers.sets);
    return 0;
}

// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/json/evidencejson.h"

#include "model/base/phrasejson.h"

namespace baton {

static qint64 milliseconds(Duration duration)
{
    return std::chrono::floor<std::chrono::milliseconds>(duration).count();
}

static void writeAge(JsonWriter &out, const char *name, Mono since, Mono now)
{
    if (since == kNever)
        out.null(name);
    else
        out.number(name, milliseconds(now - since));
}

static void writeWitness(JsonWriter &out, const Witness &witness)
{
    out.beginObject();
    out.name("key");
    write(out, witness.key);
    out.text("testimony", toString(witness.testimony));
    out.phrase("said", witness.said);
    out.number("ageMs", milliseconds(witness.age));
    out.endObject();
}

static void writeSaid(JsonWriter &out, const char *name, const Phrase &phrase)
{
    if (const QJsonArray said = saidJson(phrase); !said.isEmpty())
        out.json(name, said);
}

void write(JsonWriter &out, const GateVerdict &verdict)
{
    out.beginObject();
    out.text("gate", toString(verdict.gate));
    out.phrase("why", verdict.why);
    out.phrase("remedy", verdict.remedy);
    out.number("retryInMs", milliseconds(verdict.retryIn));
    writeSaid(out, "whySaid", verdict.why);
    writeSaid(out, "remedySaid", verdict.remedy);
    out.endObject();
}

static void writeGate(JsonWriter &out, const GateVerdict *gate)
{
    out.name("gate");
    if (!gate) {
        out.null();
        return;
    }
    write(out, *gate);
}

void writeEvidence(JsonWriter &out, const Evidence &evidence, const GateVerdict *gate, Mono now)
{
    out.beginObject();
    out.text("verdict", toString(evidence.verdict));
    out.phrase("why", evidence.why);
    out.phrase("remedy", evidence.remedy);
    writeSaid(out, "whySaid", evidence.why);
    writeSaid(out, "remedySaid", evidence.remedy);
    writeAge(out, "lostAgoMs", evidence.lostAt, now);
    writeAge(out, "standingMs", evidence.standingSince, now);
    out.name("canary");
    if (evidence.receiverTest.isValid())
        write(out, evidence.receiverTest);
    else
        out.null();
    out.name("witnesses");
    out.beginArray();
    for (const Witness &witness : evidence.witnesses)
        writeWitness(out, witness);
    out.endArray();
    writeGate(out, gate);
    out.endObject();
}

} // namespace baton

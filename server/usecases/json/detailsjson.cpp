// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/json/detailsjson.h"

#include "model/json/wire.h"

namespace baton {

static void writeChannel(JsonWriter &out, const Replication &link, bool placesInTree)
{
    out.beginObject();
    out.text("name", link.channel);
    out.name("master");
    write(out, link.master);
    out.flag("placesInTree", placesInTree);
    out.number("ioThreadState", int(link.ioThread));
    out.number("sqlThreadState", int(link.sqlThread));
    out.name("read");
    write(out, link.read);
    out.name("executed");
    write(out, link.executed);
    out.name("secondsBehindMaster");
    write(out, link.secondsBehindMaster);
    out.number("ioErrorNumber", link.lastIoErrno);
    out.text("ioError", link.lastIoError);
    out.number("sqlErrorNumber", link.lastSqlErrno);
    out.text("sqlError", link.lastSqlError);
    out.endObject();
}

/// Only for a replica with several masters: a single channel is in the server's Instance already.
static void writeChannels(JsonWriter &out, const Instance &instance)
{
    if (!instance.isMultiSource())
        return;
    out.name("channels");
    out.beginArray();
    writeChannel(out, instance.replication, true);
    for (const Replication &link : instance.otherChannels)
        writeChannel(out, link, false);
    out.endArray();
}

static void writeGroupView(JsonWriter &out, const Group &group)
{
    if (group.view.isEmpty())
        return;
    out.name("groupView");
    out.beginArray();
    for (const GroupMember &member : group.view) {
        out.beginObject();
        out.name("key");
        write(out, member.key);
        out.text("state", member.state);
        out.text("role", member.role);
        out.endObject();
    }
    out.endArray();
}

void writeDetails(JsonWriter &out, const Instance &instance)
{
    out.beginObject();
    out.flag("superReadOnly", instance.superReadOnly);
    out.number("ioErrorNumber", instance.replication.lastIoErrno);
    out.number("sqlErrorNumber", instance.replication.lastSqlErrno);
    if (instance.version.isMariaDb())
        out.text("gtidCurrentPos", instance.gtidExecuted);
    if (!instance.replication.retrievedGtid.isEmpty())
        out.text("gtidReceived", instance.replication.retrievedGtid);
    writeChannels(out, instance);
    writeGroupView(out, instance.group);
    out.endObject();
}

} // namespace baton

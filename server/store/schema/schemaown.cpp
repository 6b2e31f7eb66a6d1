// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/schema/schematables.h"

namespace baton {

const QList<OwnTable> &versionTables()
{
    static const QList<OwnTable> tables = {
        {"baton_schema",
         "version integer not null primary key, what text not null, applied_at integer not null",
         "version int not null primary key, what varchar(255) not null, applied_at bigint not null",
         {}},
    };
    return tables;
}

const QList<OwnTable> &planTables()
{
    static const QList<OwnTable> tables = {
        // A recovery's plan; a checkpoint makes a new revision.
        {"baton_plan",
         "recovery_uid text not null, revision integer not null, version integer not null, kind text not null, hash "
         "text not null, json text not null, state text not null, created_at integer not null, closed_at integer, "
         "primary key (recovery_uid, revision)",
         "recovery_uid varchar(128) character set ascii not null, revision int not null, version int not null, kind "
         "varchar(64) character set ascii not null, hash varchar(128) character set ascii not null, json longtext not "
         "null, state varchar(32) character set ascii not null, created_at bigint not null, closed_at bigint null, "
         "primary key (recovery_uid, revision), key baton_plan_state (state)",
         {"create index if not exists baton_plan_state on baton_plan (state)"}},
        // Its steps, in the order they began.
        {"baton_step",
         "seq integer primary key, recovery_uid text not null, revision integer not null, step_id integer not null, "
         "stage integer not null, kind text not null, target text not null, state text not null, started_at integer "
         "not null, ended_at integer, took_us integer not null default 0, outcome text not null default '', prior text "
         "not null default '{}', step text not null",
         "seq bigint not null auto_increment primary key, recovery_uid varchar(128) character set ascii not null, "
         "revision int not null, step_id int not null, stage int not null, kind varchar(64) character set ascii not "
         "null, target varchar(160) not null, state varchar(32) character set ascii not null, started_at bigint not "
         "null, ended_at bigint null, took_us bigint not null default 0, outcome longtext not null, prior longtext not "
         "null, step longtext not null, unique key baton_step_identity (recovery_uid, revision, step_id, kind, target)",
         {"create unique index if not exists baton_step_identity on baton_step (recovery_uid, revision, step_id, kind, "
          "target)"}},
        // What happened to topologies; migration 4 takes it out again.
        {"baton_event",
         "epoch integer not null, number integer not null, at integer not null, kind text not null, cluster_name text "
         "not null default '', hostname text not null default '', port integer not null default 0, json text not null "
         "default '{}', primary key (epoch, number)",
         "epoch bigint not null, number bigint not null, at bigint not null, kind varchar(64) character set ascii not "
         "null, cluster_name varchar(128) not null default '', hostname varchar(128) not null default '', port int not "
         "null default 0, json longtext not null, primary key (epoch, number), key baton_event_at (at)",
         {"create index if not exists baton_event_at on baton_event (at)"}},
        // Decisions already applied, so that a repeated one changes nothing.
        {"baton_command",
         "uuid text not null primary key, kind text not null, originator text not null, at integer not null, state text "
         "not null, message text not null, result text not null",
         "uuid varchar(128) character set ascii not null primary key, kind varchar(64) character set ascii not null, "
         "originator varchar(255) not null, at bigint not null, state varchar(32) character set ascii not null, message "
         "longtext not null, result longtext not null, key baton_command_at (at)",
         {"create index if not exists baton_command_at on baton_command (at)"}},
    };
    return tables;
}

const QList<OwnTable> &orderTables()
{
    static const QList<OwnTable> tables = {
        // One row that every writing transaction changes first, where several nodes write to one backend.
        {"baton_order",
         "anchor integer not null primary key, turn integer not null default 0",
         "anchor int not null primary key, turn bigint not null default 0",
         {}},
    };
    return tables;
}

const QList<OwnTable> &ownerTables()
{
    static const QList<OwnTable> tables = {
        // The process that runs an open plan, and when it was last heard of.
        {"baton_plan_owner",
         "recovery_uid text not null primary key, hostname text not null, token text not null, is_service integer not "
         "null, heartbeat integer not null",
         "recovery_uid varchar(128) character set ascii not null primary key, hostname varchar(128) not null, token "
         "varchar(128) character set ascii not null, is_service tinyint not null, heartbeat bigint not null",
         {}},
        // Which rows of database_instance_maintenance are an open plan's.
        {"baton_plan_server",
         "maintenance_id integer not null primary key, recovery_uid text not null",
         "maintenance_id int unsigned not null primary key, recovery_uid varchar(128) character set ascii not null",
         {}},
    };
    return tables;
}

const QList<OwnTable> &topologyTables()
{
    static const QList<OwnTable> tables = {
        // Each server's master and state, from a moment on.
        {"baton_topology",
         "hostname text not null, port integer not null, since integer not null, master_host text not null, master_port "
         "integer not null, cluster_name text not null, state text not null, read_only integer not null, primary key "
         "(hostname, port, since)",
         "hostname varchar(128) not null, port int not null, since bigint not null, master_host varchar(128) not null, "
         "master_port int not null, cluster_name varchar(160) not null, state varchar(32) character set ascii not null, "
         "read_only tinyint not null, primary key (hostname, port, since), key baton_topology_cluster (cluster_name)",
         {"create index if not exists baton_topology_cluster on baton_topology (cluster_name)"}},
    };
    return tables;
}

} // namespace baton

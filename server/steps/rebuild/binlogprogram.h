// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/gtid/savedtransactions.h"
#include "model/topology/policy.h"
#include "server/steps/serverjobs.h"

namespace baton {

/// The first program in PATH that can read single transactions from this family of servers: mariadb-binlog, or MySQL's mysqlbinlog.
/// MariaDB also installs its program as mysqlbinlog, so each is asked for its options. The error says what to install.
Result<QString> findBinlogProgram(BinlogProgram wanted);

/// The policy with what findBinlogProgram() finds, for the doctor.
Policy withBinlogPrograms(Policy policy);

/// One run of that program against a server.
struct BinlogRun {
    QString program;
    QStringList arguments;
    QString outputFile; ///< standard output is appended to it
    QString directory;  ///< for the option file with the password, which exists only during the run
    std::chrono::milliseconds limit{};
    std::function<bool()> mustStop{};
};

/// Logs in as Baton does. The error has the end of the program's messages.
Status runBinlogProgram(const ServerJobs::Line &server, const BinlogRun &run);

} // namespace baton

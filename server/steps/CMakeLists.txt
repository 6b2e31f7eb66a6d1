# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_library(baton_steps
  SOURCES attaching.cpp backuplock.cpp binlogprogram.cpp cloning.cpp endwriting.cpp draining.cpp freshlook.cpp handover.cpp logfetching.cpp moving.cpp proxiedsessions.cpp replicationaccount.cpp roles.cpp savingtransactions.cpp serversteps.cpp disabledevents.cpp stopping.cpp tending.cpp unfinishedtransaction.cpp waitingsteps.cpp serverjobs.cpp clientsessions.cpp
    logintrials.cpp masteraddress.cpp matching.cpp onlinedonor.cpp semisyncsettings.cpp servertrial.cpp sourcelist.cpp startupreadonly.cpp writegate.cpp lockholders.cpp sqlthreadwatch.cpp
    waitingcommits.cpp
  LINK baton_discovery)

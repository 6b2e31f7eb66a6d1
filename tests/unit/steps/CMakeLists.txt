# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/steps
  SOURCES
    tst_attachedservers.cpp
    tst_attaching.cpp
    tst_backlog.cpp
    tst_clientsessions.cpp
    tst_cloningsteps.cpp
    tst_decidedsteps.cpp
    tst_disabledevents.cpp
    tst_drainingsteps.cpp
    tst_fetchingfromlogs.cpp
    tst_freshlook.cpp
    tst_handoversteps.cpp
    tst_masteraddress.cpp
    tst_movingsteps.cpp
    tst_otherlinks.cpp
    tst_steps.cpp
    tst_stepsinmemory.cpp
    tst_takenback.cpp
    tst_tendingsteps.cpp
    tst_serverjobs.cpp
    tst_sqlthreadwatch.cpp
    tst_savingtransactions.cpp
    tst_semisyncsettings.cpp
    tst_releasingcommits.cpp
  LINK baton_steps baton_memoryfleet)

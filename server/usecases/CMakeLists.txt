# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_library(baton_usecases
  SOURCES explain/analysing.cpp history/audittrail.cpp changedelegate.cpp changing.cpp clonechecks.cpp clusters.cpp concernedservers.cpp history/curves.cpp explain/explanationtext.cpp history/happenings.cpp instances.cpp jobbook.cpp markbook.cpp marking.cpp measures.cpp missingaccounts.cpp
    explain/storedassessment.cpp pausing.cpp history/records.cpp serverquestions.cpp storework.cpp history/storehistory.cpp masterreplacement.cpp
    json/detailsjson.cpp json/markjson.cpp json/recordjson.cpp history/unacknowledged.cpp drainbook.cpp
  LINK baton_core baton_store baton_discovery baton_publishing baton_recovery Qt6::Network)

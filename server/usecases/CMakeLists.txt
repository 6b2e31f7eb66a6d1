# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_library(baton_usecases
  SOURCES analysing.cpp audittrail.cpp changing.cpp clusters.cpp curves.cpp explaining.cpp explanationtext.cpp happenings.cpp instances.cpp jobbook.cpp markbook.cpp marking.cpp measures.cpp notedchecks.cpp
    notedfindings.cpp notedrehearsal.cpp pausing.cpp records.cpp replicationtrouble.cpp serverquestions.cpp storework.cpp storehistory.cpp masterreplacement.cpp
    json/detailsjson.cpp json/markjson.cpp json/recordjson.cpp
  LINK baton_core baton_store baton_discovery baton_publishing baton_recovery Qt6::Network)

# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/api
  PARTS 4
  SOURCES
    tst_access.cpp
    tst_changeroutes.cpp
    tst_compressor.cpp
    tst_details.cpp
    tst_edge.cpp
    tst_edgelimits.cpp
    tst_endpoints.cpp
    tst_feed.cpp
    tst_fleettext.cpp
    tst_forwarding.cpp
    tst_httpservice.cpp tst_marks.cpp
    tst_insight.cpp
    tst_jobroutes.cpp
    tst_recovering.cpp
    tst_personallogins.cpp
    tst_requesthead.cpp
    tst_router.cpp
    tst_routes.cpp
    tst_prometheustext.cpp tst_records.cpp
    tst_service.cpp
    tst_tlsedge.cpp
    tst_tlsservice.cpp
    tst_webpage.cpp
    tst_writes.cpp
  LINK baton_api)
target_compile_definitions(tst_unit_api PRIVATE BATON_TEST_DATA="tests/data")

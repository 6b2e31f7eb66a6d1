# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/publishing
  SOURCES tst_destinations.cpp tst_destinationsync.cpp tst_haproxyagent.cpp tst_keyvaluestore.cpp tst_proxysql.cpp
          tst_haproxysessions.cpp tst_haproxytraffic.cpp tst_webhook.cpp tst_webhookformats.cpp
          tst_haproxyreaders.cpp tst_haproxysockets.cpp tst_haproxywriter.cpp tst_proxylogins.cpp tst_proxysqlrounds.cpp
  ALONE tst_haproxyreaders.cpp tst_haproxysockets.cpp tst_haproxywriter.cpp tst_proxylogins.cpp tst_proxysqlrounds.cpp
  LINK baton_publishing)
target_compile_definitions(tst_unit_publishing PRIVATE BATON_TEST_DATA="tests/data")

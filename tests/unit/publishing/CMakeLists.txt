# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/publishing
  SOURCES tst_destinations.cpp tst_destinationsync.cpp tst_haproxyagent.cpp tst_keyvaluestore.cpp tst_proxysql.cpp
          tst_haproxysessions.cpp tst_haproxytraffic.cpp tst_webhook.cpp tst_webhookformats.cpp
  LINK baton_publishing)

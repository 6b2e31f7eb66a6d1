# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/discovery
  SOURCES tst_connectionmonitor.cpp
    tst_importedhistory.cpp tst_contact.cpp tst_customqueries.cpp tst_customqueryrunner.cpp
    tst_discoveryhints.cpp tst_electedprimary.cpp tst_fleetstate.cpp tst_hostnameresolver.cpp tst_knownservers.cpp tst_lagquery.cpp tst_leftoverlink.cpp tst_metadata.cpp tst_namesettings.cpp tst_pace.cpp tst_probequeue.cpp tst_probing.cpp tst_secondtries.cpp tst_servernames.cpp tst_showing.cpp tst_toldwatch.cpp tst_watching.cpp tst_witness.cpp
    tst_clusterrecords.cpp tst_membership.cpp tst_observedcommits.cpp
    tst_semisyncuse.cpp
  ALONE tst_pace.cpp
  LINK baton_discovery)

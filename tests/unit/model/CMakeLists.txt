# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/model
  SOURCES
    tst_clienttrouble.cpp
    tst_clusternaming.cpp
    tst_codecs.cpp tst_phrase.cpp
    tst_coordinates.cpp
    tst_errant.cpp
    tst_errantgtids.cpp
    tst_fleet.cpp
    tst_fleetquestions.cpp
    tst_grouptext.cpp tst_identity.cpp tst_savedtransactions.cpp
    tst_gtidproperties.cpp
    tst_gtidset.cpp
    tst_instance.cpp
    tst_instancejson.cpp
    tst_instancekey.cpp
    tst_jsonwriter.cpp
    tst_logmatching.cpp
    tst_lostservers.cpp
    tst_mariadbgtid.cpp
    tst_multisource.cpp
    tst_notices.cpp
    tst_oddtexts.cpp
    tst_placement.cpp
    tst_policy.cpp
    tst_printable.cpp
    tst_publishedmaster.cpp
    tst_readers.cpp
    tst_serverstatus.cpp
    tst_serverversion.cpp
    tst_simpleduration.cpp
    tst_tag.cpp
    tst_texts.cpp
    tst_time.cpp
    tst_topologychange.cpp
    tst_topologytext.cpp
  ALONE tst_instancejson.cpp tst_lostservers.cpp tst_serverstatus.cpp tst_topologytext.cpp
  LINK baton_model)
target_compile_definitions(tst_unit_model PRIVATE BATON_TEST_DATA="tests/data")

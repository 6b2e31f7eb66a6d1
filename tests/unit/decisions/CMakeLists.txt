# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_test(unit/decisions
  SOURCES tst_rules.cpp tst_structure.cpp tst_examples.cpp tst_analysispage.cpp tst_facts.cpp tst_analyzer.cpp story.cpp tst_evidence.cpp tst_evidencerefused.cpp tst_evidencemute.cpp tst_deathproof.cpp
    tst_receivertests.cpp tst_gate.cpp tst_candidates.cpp tst_changes.cpp tst_compatibility.cpp tst_deadmaster.cpp tst_masterswitch.cpp tst_orderedrecovery.cpp tst_serverchanges.cpp
    tst_strayreplicas.cpp tst_planjson.cpp tst_refusals.cpp tst_rebuilding.cpp tst_rejoining.cpp
    tst_deadintermediate.cpp tst_masterrepair.cpp tst_readiness.cpp tst_othersources.cpp tst_replacement.cpp tst_mixedlinks.cpp tst_unfinishedtransactions.cpp tst_unknownplaces.cpp tst_donors.cpp tst_lossestimate.cpp tst_untidyreplicas.cpp
    tst_hangingwrites.cpp tst_unwritablemaster.cpp tst_fedmasters.cpp tst_clusterfence.cpp tst_latereplicas.cpp tst_judgedmasters.cpp tst_judgedsigns.cpp
    tst_admission.cpp tst_doctor.cpp tst_isolation.cpp tst_jobs.cpp tst_restoredservers.cpp tst_missingtransactions.cpp tst_stalledreplicas.cpp tst_replicationfilters.cpp tst_restartingreplicas.cpp
    tst_planlaws.cpp untidyfleets.cpp tst_protection.cpp tst_stepurgency.cpp tst_resetmasters.cpp tst_drainrounds.cpp
    tst_drainpreviews.cpp tst_drainprogress.cpp
  ALONE tst_rebuilding.cpp tst_deadintermediate.cpp tst_masterrepair.cpp tst_readiness.cpp tst_rejoining.cpp tst_changes.cpp tst_masterswitch.cpp tst_orderedrecovery.cpp tst_serverchanges.cpp tst_evidence.cpp tst_evidencerefused.cpp tst_evidencemute.cpp tst_deathproof.cpp tst_receivertests.cpp tst_gate.cpp tst_candidates.cpp tst_compatibility.cpp
    tst_planjson.cpp tst_replacement.cpp tst_unknownplaces.cpp tst_donors.cpp tst_lossestimate.cpp tst_untidyreplicas.cpp tst_unwritablemaster.cpp tst_judgedsigns.cpp
    tst_doctor.cpp tst_isolation.cpp tst_restoredservers.cpp
    tst_planlaws.cpp untidyfleets.cpp tst_stepurgency.cpp tst_resetmasters.cpp tst_drainrounds.cpp
    tst_drainpreviews.cpp tst_drainprogress.cpp
  LINK baton_model)
target_compile_definitions(tst_unit_decisions PRIVATE BATON_DOCS="resources/docs")

# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_library(baton_cli
  SOURCES
    arguments/arguments.cpp
    tools/backupcommands.cpp
    arguments/checkflags.cpp
    commands/commandsbinlog.cpp
    commands/commandschanges.cpp
    commands/commandscluster.cpp
    commands/commandscontrol.cpp
    commands/commandsexplain.cpp
    commands/commandshistory.cpp
    commands/commandsinstance.cpp
    commands/commandslogs.cpp
    commands/commandsmarks.cpp
    commands/commandsmeta.cpp
    commands/commandsnames.cpp
    commands/commandspauses.cpp
    commands/commandsplanning.cpp
    commands/commandssearch.cpp
    commands/commandswebhooks.cpp
    tools/doctorcommand.cpp
    arguments/flags.cpp
    frontdoor.cpp
    output/help.cpp
    tools/hookscommand.cpp
    init/accountsetup.cpp
    init/adminlogin.cpp
    init/clustersearch.cpp
    init/configfiles.cpp
    init/configtext.cpp
    init/dialog.cpp
    init/initcommand.cpp
    init/missinggrants.cpp
    output/jsonoutput.cpp
    output/manual.cpp
    tools/owncommands.cpp
    output/plantext.cpp
    commands/registration.cpp
    tools/reportcommand.cpp
    commands/runcommand.cpp
    commands/selection.cpp
    commands/storedfleet.cpp
    tools/doctorrecords.cpp
    tools/rebuildtrials.cpp
    tools/haproxykeys.cpp
    tools/haproxyretries.cpp
    tools/proxycommand.cpp
    tools/reportedroutes.cpp
    verbs/changes.cpp
    verbs/drain.cpp
    verbs/drill.cpp
    verbs/drillclient.cpp
    verbs/explain.cpp
    verbs/prepare.cpp
    verbs/remedyrunner.cpp
    verbs/service.cpp
    verbs/status.cpp
    verbs/verb.cpp
  ALONE tools/owncommands.cpp
  LINK baton_model baton_core baton_config baton_store baton_mysql baton_discovery baton_ha baton_usecases baton_client Qt6::Network)
execute_process(COMMAND git -c safe.directory=* -C ${PROJECT_SOURCE_DIR} rev-parse HEAD
  OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
set_source_files_properties(tools/owncommands.cpp PROPERTIES
  COMPILE_DEFINITIONS "BATON_VERSION=\"${PROJECT_VERSION}\";BATON_COMMIT=\"${commit}\"")

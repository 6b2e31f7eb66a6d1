# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_library(baton_cli
  SOURCES
    arguments.cpp
    backupcommands.cpp
    checkflags.cpp
    commandsbinlog.cpp
    commandschanges.cpp
    commandscluster.cpp
    commandscontrol.cpp
    commandsexplain.cpp
    commandshistory.cpp
    commandsinstance.cpp
    commandslogs.cpp
    commandsmarks.cpp
    commandsmeta.cpp
    commandsnames.cpp
    commandspauses.cpp
    commandsplanning.cpp
    commandssearch.cpp
    commandswebhooks.cpp
    doctorcommand.cpp
    flags.cpp
    frontdoor.cpp
    help.cpp
    hookscommand.cpp
    init/accountsetup.cpp
    init/adminlogin.cpp
    init/clustersearch.cpp
    init/configfiles.cpp
    init/configtext.cpp
    init/dialog.cpp
    init/initcommand.cpp
    init/missinggrants.cpp
    jsonoutput.cpp
    manual.cpp
    owncommands.cpp
    plantext.cpp
    registration.cpp
    reportcommand.cpp
    runcommand.cpp
    selection.cpp
    storedfleet.cpp
    doctorrecords.cpp
    proxycommand.cpp
    verbs/changes.cpp
    verbs/drill.cpp
    verbs/drillclient.cpp
    verbs/explain.cpp
    verbs/prepare.cpp
    verbs/remedyrunner.cpp
    verbs/service.cpp
    verbs/status.cpp
    verbs/verb.cpp
  ALONE owncommands.cpp
  LINK baton_model baton_core baton_config baton_store baton_mysql baton_discovery baton_ha baton_usecases baton_client Qt6::Network)
execute_process(COMMAND git -c safe.directory=* -C ${PROJECT_SOURCE_DIR} rev-parse HEAD
  OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
set_source_files_properties(owncommands.cpp PROPERTIES
  COMPILE_DEFINITIONS "BATON_VERSION=\"${PROJECT_VERSION}\";BATON_COMMIT=\"${commit}\"")

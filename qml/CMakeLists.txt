# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The QML module Baton.Ui: tokens, controls, components, pages. Linked into baton-console and the QML tests; loaded by
# URL from qrc:/qt/qml/Baton/Ui/Main.qml (Qt 6.4 has no loadFromModule).
set(CMAKE_AUTOMOC ON)
set(singletons texts/Acts.qml texts/Changes.qml texts/Findings.qml texts/Format.qml theme/Icons.qml theme/Navigation.qml texts/Phrases.qml texts/Plans.qml
  texts/Jobs.qml texts/Statements.qml components/shell/ServiceState.qml theme/Theme.qml texts/Words.qml)
set(files
  Main.qml Workbench.qml
  theme/Tokens.qml
  components/topology/BandLabel.qml components/topology/CardTexts.qml components/topology/PlanPreview.qml components/topology/ServerFrame.qml
  controls/BBadge.qml controls/BBanner.qml controls/BButton.qml controls/BChip.qml controls/BField.qml
  controls/BMenu.qml controls/BMenuItem.qml controls/BText.qml controls/BTip.qml controls/CopyButton.qml controls/EmptyState.qml
  controls/ErrorNote.qml controls/FactRow.qml controls/FocusRing.qml controls/Icon.qml controls/KeyHint.qml
  controls/ChoiceButton.qml controls/PageTitle.qml controls/Remark.qml controls/RowGround.qml controls/RowList.qml
  controls/RailButton.qml controls/SectionTitle.qml controls/VBar.qml
  components/dialogs/AcknowledgeDialog.qml components/cluster/AcknowledgeLink.qml components/inspector/CandidatesPart.qml components/inspector/CheckupPart.qml components/cluster/ClusterCard.qml components/cluster/ClusterFacts.qml components/cluster/ClusterFlow.qml components/cluster/ClusterItem.qml
  components/cluster/ClusterLine.qml components/cluster/ClusterSwitch.qml components/cluster/ClusterTile.qml
  components/topology/DensitySwitch.qml components/cluster/DiscoverForm.qml components/dialogs/DowntimeDialog.qml components/inspector/FactsPart.qml
  components/inspector/FindingPart.qml components/inspector/FindingRow.qml components/dialogs/ForgetDialog.qml components/inspector/GateNote.qml components/topology/Hatch.qml
  components/shell/HeaderStrip.qml components/inspector/InspectorPart.qml components/inspector/LagPart.qml
  components/dialogs/LabelledField.qml components/shell/LanguageButton.qml components/topology/Legend.qml components/topology/LegendLine.qml components/inspector/LinkRow.qml
  components/inspector/LinkText.qml components/dialogs/MaintenanceDialog.qml components/inspector/MarkRow.qml components/topology/MoveGhost.qml components/topology/MoveLayer.qml
  components/topology/MoveTarget.qml components/plan/PlanChecks.qml components/plan/PlanFooter.qml components/plan/PlanNews.qml
  components/dialogs/TendingDialog.qml components/plan/PlanOutcome.qml components/plan/PlanSheet.qml components/plan/PlanStep.qml components/dialogs/PresentDowntimes.qml
  components/shell/ProblemsButton.qml components/dialogs/PromotionDialog.qml components/shell/Rail.qml components/inspector/RecoveriesPart.qml components/cluster/RecoveryLine.qml
  components/dialogs/RecoverySwitchDialog.qml components/dialogs/RefusalNotes.qml components/inspector/RowFact.qml
  components/shell/SearchBox.qml components/shell/SearchHit.qml components/topology/SelectionRings.qml
  components/inspector/ServerActions.qml components/topology/ServerCard.qml components/topology/ServerChip.qml components/dialogs/ServerDialog.qml components/topology/ServerMarks.qml components/inspector/ServerMarksList.qml
  components/topology/ServerMenu.qml components/topology/ServerNode.qml components/topology/ServerPicking.qml
  components/inspector/SilencedPart.qml components/dialogs/SpanChoice.qml components/dialogs/Suggestions.qml components/dialogs/TagsDialog.qml components/cluster/Unrecovered.qml
  components/inspector/StatusBlock.qml components/topology/TakeoverBanner.qml components/shell/ThemeButton.qml components/inspector/WitnessPart.qml components/inspector/WitnessRow.qml
  components/inspector/ActButton.qml components/inspector/ActRow.qml components/inspector/AliasField.qml components/shell/Commands.qml components/inspector/CurvesPart.qml
  components/shell/DemoGuide.qml components/topology/ForeignBanner.qml components/inspector/Plot.qml components/dialogs/PurgeDialog.qml components/shell/ReadingNote.qml
  components/shell/SavedNote.qml components/dialogs/SessionsDialog.qml components/topology/ViewButton.qml
  components/cluster/ClusterFigures.qml components/cluster/ClusterHeadline.qml components/inspector/ServerProblems.qml controls/Callout.qml
  components/plan/Consequences.qml components/plan/DrainChange.qml components/plan/DrainDetails.qml components/plan/DrainRow.qml components/plan/PlanDetails.qml
  components/plan/LossRow.qml components/plan/PlanTrial.qml
  components/shell/Notices.qml components/inspector/JobsPart.qml components/inspector/PoolsPart.qml components/shell/WindowButton.qml
  components/inspector/DrainsPart.qml
  components/dialogs/BlockerPrices.qml components/dialogs/PriceConsent.qml
  components/plan/HiddenChange.qml components/plan/OpenChanges.qml
  components/dialogs/AbortDialog.qml components/dialogs/BrakeDialog.qml components/dialogs/JobDialog.qml components/dialogs/PauseDialog.qml
  components/cluster/AdviceButton.qml components/cluster/NextStep.qml components/shell/VerdictBanner.qml
  controls/BannerRow.qml components/shell/Banners.qml components/cluster/ClusterStatement.qml
  components/inspector/JobButtons.qml components/inspector/JobDetails.qml
  pages/AuditPage.qml pages/JobsPage.qml pages/NodesPage.qml pages/ProblemsPage.qml pages/TimeTravelView.qml
  pages/ClusterInspector.qml pages/ClustersPage.qml pages/ConnectPage.qml pages/FleetInspector.qml
  pages/Inspector.qml pages/RecoveriesPage.qml pages/ServerInspector.qml pages/TopologyCanvas.qml pages/TopologyPage.qml)
# The folders are for the reader: in the module all files lie side by side, so that they see each other.
foreach(file ${singletons} ${files})
  cmake_path(GET file FILENAME name)
  set_source_files_properties(${file} PROPERTIES QT_RESOURCE_ALIAS ${name})
endforeach()
set_source_files_properties(${singletons} PROPERTIES QT_QML_SINGLETON_TYPE TRUE)

# Compiling the files ahead makes the start faster and the build of a change much slower.
set(ahead NO_CACHEGEN)
if(CMAKE_BUILD_TYPE STREQUAL "Release")
  set(ahead)
endif()

qt_add_library(baton_ui STATIC)
qt_add_qml_module(baton_ui
  URI Baton.Ui
  VERSION 1.0
  NO_PLUGIN
  ${ahead}
  RESOURCE_PREFIX /qt/qml
  OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/qml_modules/Baton/Ui
  QML_FILES ${singletons} ${files})
target_link_libraries(baton_ui PUBLIC Qt6::Quick Qt6::QuickControls2)
add_subdirectory(${PROJECT_SOURCE_DIR}/translations ${CMAKE_BINARY_DIR}/translations)

# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The QML module Baton.Ui: tokens, controls, components, pages. Linked into baton-console and the QML tests; loaded by
# URL from qrc:/qt/qml/Baton/Ui/Main.qml (Qt 6.4 has no loadFromModule).
set(CMAKE_AUTOMOC ON)
set(singletons theme/Acts.qml theme/Findings.qml theme/Format.qml theme/Icons.qml theme/Navigation.qml theme/Phrases.qml theme/Plans.qml
  theme/StateSentence.qml theme/Theme.qml theme/Words.qml)
set(files
  Album.qml Main.qml Workbench.qml
  theme/Tokens.qml
  controls/BBadge.qml controls/BBanner.qml controls/BButton.qml controls/BChip.qml controls/BField.qml
  controls/BMenu.qml controls/BMenuItem.qml controls/BText.qml controls/BTip.qml controls/CopyButton.qml controls/EmptyState.qml
  controls/ErrorNote.qml controls/FactRow.qml controls/FocusRing.qml controls/Icon.qml controls/KeyHint.qml
  controls/ChoiceButton.qml controls/PageTitle.qml controls/Remark.qml controls/RowGround.qml controls/RowList.qml
  controls/RailButton.qml controls/SectionTitle.qml controls/VBar.qml
  components/AcknowledgeDialog.qml components/AcknowledgeLink.qml components/CandidatesPart.qml components/ClusterCard.qml components/ClusterFacts.qml components/ClusterFlow.qml components/ClusterItem.qml
  components/ClusterLine.qml components/ClusterSwitch.qml components/ClusterTile.qml
  components/DensitySwitch.qml components/DiscoverForm.qml components/DowntimeDialog.qml components/FactsPart.qml
  components/FindingPart.qml components/FindingRow.qml components/ForgetDialog.qml components/GateNote.qml components/Hatch.qml
  components/HeaderStrip.qml components/InspectorPart.qml components/LagPart.qml components/LagSparkline.qml
  components/LabelledField.qml components/LanguageButton.qml components/Legend.qml components/LegendLine.qml components/LinkRow.qml
  components/LinkText.qml components/MaintenanceDialog.qml components/MarkRow.qml components/MoveGhost.qml components/MoveLayer.qml
  components/MoveTarget.qml components/PlanChecks.qml components/PlanFooter.qml components/PlanNews.qml
  components/TendingDialog.qml components/PlanOutcome.qml components/PlanSheet.qml components/PlanStep.qml components/PresentDowntimes.qml
  components/ProblemsButton.qml components/PromotionDialog.qml components/Rail.qml components/RecoveriesPart.qml components/RecoveryLine.qml
  components/RecoverySwitchDialog.qml components/RefusalNotes.qml components/RowFact.qml
  components/SearchBox.qml components/SearchHit.qml components/SelectionRings.qml
  components/ServerActions.qml components/ServerCard.qml components/ServerChip.qml components/ServerDialog.qml components/ServerMarks.qml components/ServerMarksList.qml
  components/ServerMenu.qml components/ServerNode.qml components/ServerPicking.qml
  components/SilencedPart.qml components/SpanChoice.qml components/Suggestions.qml components/TagsDialog.qml components/Unrecovered.qml
  components/StatusBlock.qml components/TakeoverBanner.qml components/ThemeButton.qml components/UnreadyClusters.qml components/WitnessPart.qml components/WitnessRow.qml
  components/ActButton.qml components/ActRow.qml components/AliasField.qml components/Commands.qml components/CurvesPart.qml
  components/DemoGuide.qml components/ForeignBanner.qml components/Plot.qml components/PurgeDialog.qml components/ReadingNote.qml
  components/ReturnedBanner.qml components/SavedNote.qml components/SessionsDialog.qml components/ViewButton.qml
  components/Notices.qml components/PoolsPart.qml components/WindowButton.qml
  pages/AuditPage.qml pages/NodesPage.qml pages/ProblemsPage.qml pages/TimeTravelView.qml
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

# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The languages of the console, compiled into it under :/i18n/. English has a file too: it forms plurals. The
# service's messages are in the two tables.
find_package(Qt6 6.4 REQUIRED COMPONENTS LinguistTools)
qt_add_lrelease(baton_ui
  TS_FILES baton_en.ts baton_zh_CN.ts baton_zh_TW.ts
  QM_FILES_OUTPUT_VARIABLE catalogues)
qt_add_resources(baton_ui baton_translations PREFIX /i18n BASE ${CMAKE_CURRENT_BINARY_DIR} FILES ${catalogues})
qt_add_resources(baton_ui baton_service_words PREFIX /i18n FILES service.tsv verdicts.tsv)

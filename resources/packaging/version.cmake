# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Read by cpack. The version says when its commit was made, so that apt takes a later build for an upgrade.
set(ENV{TZ} UTC)
execute_process(COMMAND git -c safe.directory=* -C ${CPACK_BATON_SOURCE} log -1 --date=format-local:%Y%m%d.%H%M%S --format=%cd.%h
  OUTPUT_VARIABLE commit OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
set(CPACK_DEBIAN_PACKAGE_VERSION ${CPACK_PACKAGE_VERSION})
if(commit)
  string(APPEND CPACK_DEBIAN_PACKAGE_VERSION "+${commit}")
endif()

# The console uses the system's libraries, so its file is named after the release that built it.
execute_process(COMMAND sh -c [[. /etc/os-release && echo "$ID${VERSION_ID}_$(dpkg --print-architecture)"]]
  OUTPUT_VARIABLE system OUTPUT_STRIP_TRAILING_WHITESPACE)
set(CPACK_DEBIAN_CONSOLE_FILE_NAME baton-console_${CPACK_DEBIAN_PACKAGE_VERSION}_${system}.deb)

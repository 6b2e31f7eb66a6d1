# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Read by cpack when the files of the packages are together: the changelog that Debian's tools expect.
execute_process(COMMAND git -c safe.directory=* -C ${CPACK_BATON_SOURCE} log -1 --format=%cD
  OUTPUT_VARIABLE date OUTPUT_STRIP_TRAILING_WHITESPACE ERROR_QUIET)
if(NOT date) # a source archive
  string(TIMESTAMP date "%a, %d %b %Y %H:%M:%S +0000" UTC)
endif()
foreach(pair server:baton client:baton-client console:baton-console)
  string(REGEX MATCH "^(.*):(.*)$" pair ${pair})
  set(name ${CMAKE_MATCH_2})
  set(page ${CPACK_TEMPORARY_INSTALL_DIRECTORY}/${CMAKE_MATCH_1}${CPACK_INSTALL_PREFIX}/share/doc/${name}/changelog)
  file(WRITE ${page} "${name} (${CPACK_DEBIAN_PACKAGE_VERSION}) stable; urgency=medium\n\n"
    "  * See the release notes in the manual of the package baton.\n\n"
    " -- ${CPACK_PACKAGE_CONTACT}  ${date}\n")
  execute_process(COMMAND gzip -9nf ${page} COMMAND_ERROR_IS_FATAL ANY)
endforeach()

# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Read while installing, with `samples` (a folder that may be missing) and `share` set. Programs stay programs, whatever the umask of
# the clone was.
if(IS_DIRECTORY "${samples}")
  cmake_path(ABSOLUTE_PATH share BASE_DIRECTORY "${CMAKE_INSTALL_PREFIX}")
  file(INSTALL "${samples}" DESTINATION "${share}/baton" USE_SOURCE_PERMISSIONS PATTERN __pycache__ EXCLUDE)
  execute_process(COMMAND chmod -R u=rwX,go=rX "$ENV{DESTDIR}${share}/baton/samples" COMMAND_ERROR_IS_FATAL ANY)
  # The manual's pages link to ../samples.
  file(MAKE_DIRECTORY "$ENV{DESTDIR}${share}/doc/baton")
  file(CREATE_LINK ../../baton/samples "$ENV{DESTDIR}${share}/doc/baton/samples" SYMBOLIC)
endif()

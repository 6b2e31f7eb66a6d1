# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Baton sets the options of a connection through a plugin of MariaDB's connector, which a driver with Oracle's library never calls.
find_file(BATON_MYSQL_DRIVER libqsqlmysql.so PATHS ${QT6_INSTALL_PREFIX}/${QT6_INSTALL_PLUGINS}/sqldrivers NO_DEFAULT_PATH)
if(EXISTS "${BATON_MYSQL_DRIVER}")
  file(STRINGS ${BATON_MYSQL_DRIVER} oracle_library REGEX "^lib(mysqlclient|perconaserverclient)\\.so")
  if(oracle_library)
    message(FATAL_ERROR "Qt's MySQL driver ${BATON_MYSQL_DRIVER} uses ${oracle_library}, as on Ubuntu. Baton would reach no server "
      "with it, because it needs a driver that uses libmariadb. Install a package that was built on Debian: it runs here too.")
  endif()
endif()

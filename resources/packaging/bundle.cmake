# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Read by cpack when the files of the packages are together. The server and the client carry their libraries, because Debian's MariaDB
# connector depends on mariadb-common, which takes my.cnf away from a MySQL server.
function(baton_bundle component prefix package)
  set(usr ${CPACK_TEMPORARY_INSTALL_DIRECTORY}/${component}${CPACK_INSTALL_PREFIX})
  set(scripts ${CPACK_BATON_SOURCE}/resources/packaging)
  execute_process(COMMAND ${scripts}/bundle.sh ${CPACK_BATON_LAUNCHER} ${usr}${prefix} ${usr}/share/doc/${package}/licenses
    COMMAND_ERROR_IS_FATAL ANY)
  execute_process(COMMAND install -m 755 ${scripts}/debian/check-my-cnf ${usr}/lib/${package} COMMAND_ERROR_IS_FATAL ANY)
endfunction()
baton_bundle(server "" baton)
baton_bundle(client /lib/baton-client baton-client)

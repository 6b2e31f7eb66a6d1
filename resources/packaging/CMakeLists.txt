# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# What `cmake --install` puts where, and the Debian packages that CPack makes of it (./dev package). A component is a package.
include(GNUInstallDirs)

# baton_manual(PROGRAM TEXT SCRIPT): the manual page that TEXT, the program's own words, becomes, packed as Debian wants it.
function(baton_manual program)
  set(page ${CMAKE_CURRENT_BINARY_DIR}/${program}.1.gz)
  add_custom_command(OUTPUT ${page}
    COMMAND ${CMAKE_COMMAND} -DPROGRAM=$<TARGET_FILE:${program}> -DPAGE=${page} "-DARGUMENTS=${ARGN}"
      -P ${CMAKE_CURRENT_SOURCE_DIR}/manual.cmake
    DEPENDS ${program} manual.cmake VERBATIM)
  set_property(DIRECTORY APPEND PROPERTY BATON_MANUALS ${page})
endfunction()
baton_manual(baton help --man)
if(BATON_CONSOLE)
  baton_manual(baton-console --help)
endif()
get_property(manuals DIRECTORY PROPERTY BATON_MANUALS)
set(made ${CMAKE_CURRENT_BINARY_DIR}/from-help)
set(from_help baton baton-client _baton _baton-client orchestrator.1.gz orchestrator-client.1.gz)
list(TRANSFORM from_help PREPEND ${made}/)
add_custom_command(OUTPUT ${from_help} COMMAND sh ${CMAKE_CURRENT_SOURCE_DIR}/from-help.sh $<TARGET_FILE:baton> ${made}
  DEPENDS baton from-help.sh completion/offers.sh completion/bash.sh completion/zsh.sh
  COMMENT "Generating completion, and the pages for orchestrator's names" VERBATIM)
add_custom_target(manuals ALL DEPENDS ${manuals} ${from_help})

# For bundle.sh. Only built on request, because not every distribution installs a static C library.
add_executable(baton-launcher EXCLUDE_FROM_ALL launcher.c)
target_link_options(baton-launcher PRIVATE -static)
add_library(baton-nopreload MODULE EXCLUDE_FROM_ALL nopreload.c)
target_link_options(baton-nopreload PRIVATE -nostdlib)
set_target_properties(baton-nopreload PROPERTIES LIBRARY_OUTPUT_DIRECTORY ${CMAKE_RUNTIME_OUTPUT_DIRECTORY})
add_dependencies(baton-launcher baton-nopreload)

set(state ${CMAKE_INSTALL_FULL_LOCALSTATEDIR}/lib/baton)
set(logs ${CMAKE_INSTALL_FULL_LOCALSTATEDIR}/log/baton)
configure_file(logrotate.in logrotate @ONLY)
configure_file(baton.service.in baton.service @ONLY)
configure_file(orchestrator.conf.json.in orchestrator.conf.json @ONLY)

install(TARGETS baton COMPONENT server)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/baton.service DESTINATION lib/systemd/system COMPONENT server)
# It is there to be given passwords: nobody but its group may read it. A second installation keeps the user's file.
install(CODE "set(directory [[${CMAKE_INSTALL_FULL_SYSCONFDIR}/baton]])
  set(sample [[${CMAKE_CURRENT_BINARY_DIR}/orchestrator.conf.json]])" CODE [[
  if(NOT EXISTS "$ENV{DESTDIR}${directory}/orchestrator.conf.json")
    file(INSTALL "${sample}" DESTINATION "${directory}" PERMISSIONS OWNER_READ OWNER_WRITE GROUP_READ)
  endif()]] COMPONENT server)
install(FILES hardened.conf DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/baton/examples COMPONENT server)
install(PROGRAMS fetch-from-old-master DESTINATION ${CMAKE_INSTALL_DATADIR}/baton COMPONENT server)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/logrotate DESTINATION ${CMAKE_INSTALL_FULL_SYSCONFDIR}/logrotate.d RENAME baton COMPONENT server)
install(FILES debian/lintian-overrides DESTINATION ${CMAKE_INSTALL_DATADIR}/lintian/overrides RENAME baton COMPONENT server)
install(DIRECTORY ../docs/ DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/baton/manual COMPONENT server PATTERN baton.1 EXCLUDE)
install(CODE "set(samples [[${PROJECT_SOURCE_DIR}/resources/samples]])
  set(share [[${CMAKE_INSTALL_DATADIR}]])
  include([[${CMAKE_CURRENT_SOURCE_DIR}/samples.cmake]])" COMPONENT server)

# baton_shell_help(PACKAGE NAMES OPTION...): completion, and the pages for those of orchestrator's names. postinst links the names to
# them. The pages lie beside the links: where a system leaves out manual pages, update-alternatives then leaves out the links.
function(baton_shell_help package names)
  install(FILES ${made}/${package} DESTINATION ${CMAKE_INSTALL_DATADIR}/bash-completion/completions ${ARGN})
  install(FILES ${made}/_${package} DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/vendor-completions ${ARGN})
  foreach(name ${names})
    install(FILES ${made}/${name}.1.gz DESTINATION ${CMAKE_INSTALL_MANDIR}/man1 RENAME ${name}.${package}.1.gz ${ARGN})
  endforeach()
endfunction()
baton_shell_help(baton "orchestrator;orchestrator-client" COMPONENT server)

# The client is the same program, which acts by the name that it is called with. It has a copy of its own, so that neither package
# needs the other and no file has two owners. A plain `cmake --install` has no use for it.
set(client COMPONENT client EXCLUDE_FROM_ALL)
install(TARGETS baton RUNTIME DESTINATION lib/baton-client/bin ${client})
install(CODE [[set(folder "$ENV{DESTDIR}${CMAKE_INSTALL_PREFIX}/lib/baton-client")
  file(CREATE_LINK bin/baton "${folder}/orchestrator-client" SYMBOLIC)]] ${client})
install(FILES debian/copyright DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/baton-client ${client})
baton_shell_help(baton-client orchestrator-client ${client})

set(CPACK_COMPONENTS_ALL server client)
set(programs server:baton)
if(BATON_CONSOLE)
  list(APPEND CPACK_COMPONENTS_ALL console)
  list(APPEND programs console:baton-console)
  install(TARGETS baton-console COMPONENT console)
  install(FILES baton-console.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications COMPONENT console)
endif()
foreach(pair ${programs})
  string(REGEX MATCH "^(.*):(.*)$" pair ${pair})
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/${CMAKE_MATCH_2}.1.gz DESTINATION ${CMAKE_INSTALL_MANDIR}/man1 COMPONENT ${CMAKE_MATCH_1})
  install(FILES debian/copyright DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/${CMAKE_MATCH_2} COMPONENT ${CMAKE_MATCH_1})
endforeach()

# baton_install_cxx_library(PACKAGE DIRECTORY OPTION...): the compiler's C++ library (Toolchain.cmake), and its licence.
function(baton_install_cxx_library package directory)
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/libstdc++.so.6 DESTINATION ${directory} ${ARGN})
  install(FILES ${CMAKE_CURRENT_BINARY_DIR}/libstdc++.copyright DESTINATION ${CMAKE_INSTALL_DATADIR}/doc/${package}/licenses ${ARGN})
endfunction()
if(baton_cxx_library)
  execute_process(COMMAND ${CMAKE_STRIP} -o ${CMAKE_CURRENT_BINARY_DIR}/libstdc++.so.6 ${baton_cxx_library} COMMAND_ERROR_IS_FATAL ANY)
  configure_file(libstdc++.copyright.in libstdc++.copyright @ONLY)
  set_property(TARGET baton PROPERTY INSTALL_RPATH $ORIGIN/../lib/baton)
  baton_install_cxx_library(baton lib/baton COMPONENT server)
  baton_install_cxx_library(baton-client lib/baton-client/lib/baton ${client})
  if(BATON_CONSOLE)
    # $ORIGIN needs /proc, which a chroot may lack. The packaged server has its launcher for that.
    set_property(TARGET baton-console PROPERTY INSTALL_RPATH $ORIGIN/../lib/baton-console ${CMAKE_INSTALL_PREFIX}/lib/baton-console)
    baton_install_cxx_library(baton-console lib/baton-console COMPONENT console)
  endif()
endif()

set(CPACK_GENERATOR DEB)
# The project has no mailbox; .invalid is reserved, and never becomes somebody's domain.
set(BATON_MAINTAINER "The Baton authors <maintainers@baton.invalid>" CACHE STRING "The Debian packages' maintainer: Name <address>")
set(CPACK_PACKAGE_CONTACT "${BATON_MAINTAINER}")
set(CPACK_PROJECT_CONFIG_FILE ${CMAKE_CURRENT_SOURCE_DIR}/version.cmake)
set(CPACK_BATON_SOURCE ${PROJECT_SOURCE_DIR})
set(CPACK_PRE_BUILD_SCRIPTS ${CMAKE_CURRENT_SOURCE_DIR}/changelog.cmake ${CMAKE_CURRENT_SOURCE_DIR}/bundle.cmake)
set(CPACK_BATON_LAUNCHER ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/baton-launcher)
set(CPACK_SET_DESTDIR ON) # what goes to /etc has an absolute path
set(CPACK_INSTALL_PREFIX ${CMAKE_INSTALL_PREFIX})
set(CPACK_STRIP_FILES ON)
set(CPACK_DEB_COMPONENT_INSTALL ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)

set(CPACK_DEBIAN_SERVER_PACKAGE_NAME baton)
set(CPACK_DEBIAN_SERVER_PACKAGE_SECTION database)
set(CPACK_DEBIAN_SERVER_PACKAGE_DEPENDS adduser)
set(CPACK_DEBIAN_SERVER_PACKAGE_RECOMMENDS ca-certificates)
# apt would remove a MySQL server to install a recommended mariadb-client. A suggestion only keeps it from `apt autoremove`.
# logrotate's recommendations lead to mail programs, some of which need the MariaDB connector.
set(CPACK_DEBIAN_SERVER_PACKAGE_SUGGESTS "baton-console, logrotate, mariadb-client | mysql-server-core")
set(CPACK_COMPONENT_SERVER_DESCRIPTION "keeps MySQL and MariaDB replication topologies alive
Baton discovers replication topologies, notices that a master has died,
promotes the right replica and points the others at it. It takes over
orchestrator's configuration file, backend, HTTP API and command line.")
set(CPACK_DEBIAN_SERVER_PACKAGE_CONTROL_EXTRA
  ${CMAKE_CURRENT_SOURCE_DIR}/debian/conffiles ${CMAKE_CURRENT_SOURCE_DIR}/debian/postinst
  ${CMAKE_CURRENT_SOURCE_DIR}/debian/prerm ${CMAKE_CURRENT_SOURCE_DIR}/debian/postrm)

set(CPACK_DEBIAN_CLIENT_PACKAGE_NAME baton-client)
set(CPACK_DEBIAN_CLIENT_PACKAGE_SECTION database)
set(CPACK_DEBIAN_CLIENT_PACKAGE_RECOMMENDS ca-certificates)
set(CPACK_COMPONENT_CLIENT_DESCRIPTION "command line client of Baton, without the service
orchestrator-client runs commands on a Baton or orchestrator service, over
HTTP. This package brings no service, no configuration and no system user.")
set(CPACK_DEBIAN_CLIENT_PACKAGE_CONTROL_EXTRA
  ${CMAKE_CURRENT_SOURCE_DIR}/debian/client/postinst ${CMAKE_CURRENT_SOURCE_DIR}/debian/client/prerm)

set(CPACK_DEBIAN_CONSOLE_PACKAGE_NAME baton-console)
set(CPACK_DEBIAN_CONSOLE_PACKAGE_SECTION database)
set(CPACK_DEBIAN_CONSOLE_PACKAGE_SHLIBDEPS ON)
# Libraries are found by dpkg-shlibdeps; what QML imports and what Qt loads by name are not.
set(CPACK_DEBIAN_CONSOLE_PACKAGE_DEPENDS "qml6-module-qtqml, qml6-module-qtqml-models, qml6-module-qtqml-workerscript, \
qml6-module-qtquick, qml6-module-qtquick-controls, qml6-module-qtquick-layouts, qml6-module-qtquick-shapes, \
qml6-module-qtquick-templates, qml6-module-qtquick-window, qt6-qpa-plugins")
set(CPACK_DEBIAN_CONSOLE_PACKAGE_RECOMMENDS "libgl1-mesa-dri, fonts-dejavu-core, fonts-noto-cjk")
set(CPACK_DEBIAN_CONSOLE_PACKAGE_SUGGESTS baton)
set(CPACK_COMPONENT_CONSOLE_DESCRIPTION "desktop console of Baton: live replication topologies
It draws the replication topologies that a Baton service watches, and what
is wrong with them, while it happens. Needs no service for its demonstration.")
include(CPack)

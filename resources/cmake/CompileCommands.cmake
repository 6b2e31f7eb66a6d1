# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# Gives every source its own entry in compile_commands.json, for clangd and clang-tidy. The real commands do not serve them: they
# compile unity files, with a precompiled header that Clang cannot read. So the entries come from object libraries that have the
# flags of the real targets and are never built. Include this file last.

list(JOIN baton_pch_headers "\n#include " baton_common_includes)
file(CONFIGURE OUTPUT baton_common.h CONTENT "#include ${baton_common_includes}\n")

# baton_export_commands(NAME TARGET SOURCE...): entries for the sources, with the flags of TARGET.
function(baton_export_commands name target)
  add_library(${name} OBJECT EXCLUDE_FROM_ALL ${ARGN})
  target_include_directories(${name} SYSTEM PRIVATE $<TARGET_PROPERTY:${target},INCLUDE_DIRECTORIES>)
  target_compile_definitions(${name} PRIVATE $<TARGET_PROPERTY:${target},COMPILE_DEFINITIONS>)
  # With -iquote, Baton's own headers do not count as system headers.
  target_compile_options(${name} PRIVATE -iquote${PROJECT_SOURCE_DIR}
    $<FILTER:$<TARGET_PROPERTY:${target},COMPILE_OPTIONS>,EXCLUDE,-Werror|-Wno-subobject-linkage|-Wdangling-pointer>
    $<$<COMPILE_LANGUAGE:CXX>:-include${PROJECT_BINARY_DIR}/baton_common.h>)
endfunction()

# baton_export_directory(DIRECTORY): the same for all targets in and below it; removes their sources from baton_unlisted.
function(baton_export_directory directory)
  get_directory_property(targets DIRECTORY ${directory} BUILDSYSTEM_TARGETS)
  foreach(target ${targets})
    set_property(TARGET ${target} PROPERTY EXPORT_COMPILE_COMMANDS OFF)
    get_property(sources TARGET ${target} PROPERTY SOURCES)
    set(own)
    foreach(source ${sources})
      cmake_path(ABSOLUTE_PATH source BASE_DIRECTORY ${directory} NORMALIZE)
      if(source IN_LIST baton_unlisted)
        list(REMOVE_ITEM baton_unlisted ${source})
        list(APPEND own ${source})
      endif()
    endforeach()
    if(own)
      baton_export_commands(${target}_commands ${target} ${own})
    endif()
  endforeach()
  get_directory_property(children DIRECTORY ${directory} SUBDIRECTORIES)
  foreach(child ${children})
    baton_export_directory(${child})
  endforeach()
  set(baton_unlisted ${baton_unlisted} PARENT_SCOPE)
endfunction()

file(GLOB_RECURSE baton_unlisted app/*.cpp model/*.cpp server/*.c server/*.cpp tests/*.c tests/*.cpp)
baton_export_directory(${PROJECT_SOURCE_DIR})
# Sources that only another configuration builds, such as the fuzz targets.
baton_export_commands(baton_other_commands baton ${baton_unlisted})

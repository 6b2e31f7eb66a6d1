# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The compilers, the languages and the C++ library.

if((CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16)
    OR (CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 22))
  message(FATAL_ERROR "${CMAKE_CXX_COMPILER} has version ${CMAKE_CXX_COMPILER_VERSION}, but Baton needs GCC 16 or Clang 22. "
    "Remove ${CMAKE_BINARY_DIR}, and name a newer compiler in CC and CXX, or use ./dev build, which fetches one.")
endif()

foreach(language C CXX)
  set(CMAKE_${language}_STANDARD 23)
  set(CMAKE_${language}_STANDARD_REQUIRED ON)
endforeach()
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # Baton has none, and the scan would preprocess every source once more

# Clang takes the system's C++ library, unless it is told where a newer GCC is.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND NOT CMAKE_CROSSCOMPILING)
  execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE baton_libgcc COMMAND_ERROR_IS_FATAL ANY)
  cmake_path(GET baton_libgcc PARENT_PATH baton_gcc_directory)
  set(baton_gcc_option --gcc-install-dir=${baton_gcc_directory})
  string(APPEND CMAKE_CXX_FLAGS " ${baton_gcc_option}")
endif()

# A GCC that is not the system's has a newer C++ library. Then baton_cxx_library names it, programs in the build directory load it
# from lib/, and it is installed with them. It is not linked statically, because Qt would load a second copy.
execute_process(COMMAND ${CMAKE_CXX_COMPILER} ${baton_gcc_option} -print-file-name=libstdc++.so
  OUTPUT_VARIABLE baton_cxx_library OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
file(REAL_PATH ${baton_cxx_library} baton_cxx_library)
if(CMAKE_CROSSCOMPILING OR baton_cxx_library MATCHES "^(/usr)?/lib")
  unset(baton_cxx_library)
else()
  set(CMAKE_BUILD_RPATH ${CMAKE_BINARY_DIR}/lib)
  file(MAKE_DIRECTORY ${CMAKE_BUILD_RPATH})
  file(CREATE_LINK ${baton_cxx_library} ${CMAKE_BUILD_RPATH}/libstdc++.so.6 SYMBOLIC)
endif()

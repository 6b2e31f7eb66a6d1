# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
baton_add_library(baton_client
  SOURCES client.cpp clientarguments.cpp clientmeaning.cpp clientnames.cpp clientoffer.cpp
    clientpath.cpp clientwords.cpp clientprinters.cpp clienttls.cpp
    comparecommand.cpp comparison.cpp httpcaller.cpp servicecaller.cpp
  LINK baton_model baton_core Qt6::Network)

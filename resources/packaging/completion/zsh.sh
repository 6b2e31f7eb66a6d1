# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# The body of the completion function; zsh reads it when it is first needed.

local -a before rows
before=("${(@)words[1,CURRENT-1]}")
if compset -P 1 '-*='; then before+=("${IPREFIX%=}"); fi
rows=(${(f)"$(_baton_offers "$PREFIX" "${before[@]}")"})
if [[ $rows == FILE ]]; then
  _files
else
  rows=("${(@)rows/ /:}")
  _describe baton rows
fi

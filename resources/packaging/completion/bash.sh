# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash

_baton() {
  local words=() word begun glue=no rest
  # bash cuts db1:3306 and -c=topology into three words.
  for word in "${COMP_WORDS[@]:0:COMP_CWORD+1}"; do
    if [[ $word == [:=@] ]]; then
      words[-1]+=$word glue=yes
    elif [[ $glue == yes ]]; then
      words[-1]+=$word glue=no
    else
      words+=("$word")
    fi
  done
  begun=${words[-1]}
  unset 'words[-1]'
  if [[ $begun == -*=* ]]; then
    words+=("${begun%%=*}")
    begun=${begun#*=}
  fi
  COMPREPLY=()
  while read -r word rest; do
    if [[ $word == FILE ]]; then
      compopt -o default
    elif [[ $word == "$begun"* ]]; then
      COMPREPLY+=("$word")
    fi
  done < <(_baton_offers "$begun" "${words[@]}")
}

# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
#
# What bash and zsh share, so written for both. `_baton_table` is made from the program's help when it is built: a row is a place on
# the command line, a word that may stand there, and what the word does.

# _baton_rows PLACE [PREFIX]: its words, each with what it does.
_baton_rows() {
  _baton_table | place=$1 prefix=${2-} awk '$1 == ENVIRON["place"] { print ENVIRON["prefix"] substr($0, length($1) + 2) }'
}

# _baton_offers BEGUN PROGRAM [WORD...]: the rows for the word that is begun behind these, or the line FILE.
_baton_offers() {
  local begun=$1 side=baton flag='' first='' second='' dash='' word valued
  [[ ${2##*/} != orchestrator-client ]] || side=client
  [[ $begun != --* ]] || dash=-
  shift 2
  valued=" $(_baton_rows valued | tr '\n' ' ')"
  for word in "$@"; do
    [[ $word != --* ]] || word=${word#-}
    [[ ${word%%=*} != -api ]] || side=client
    if [[ -n $flag && $side == baton ]]; then
      flag=''
    elif [[ $side == client ]]; then # its help does not tell which flags take a value
      if [[ $word == -* && $word != *=* && $begun != -* ]]; then flag=$word; else flag=''; fi
    elif [[ $valued == *" $word "* ]]; then
      flag=$word
    elif [[ -n $first ]]; then
      second=${second:-$word}
    elif [[ $word != -* ]]; then
      first=$word
    fi
  done
  if [[ -n $first && -z $flag ]] && _baton_rows verb | grep -qxF -e "$first"; then
    _baton_rows "verb-$first"
    return
  fi
  case $side:$flag:$first:$second in
    *:-c:* | client:-command:*) _baton_rows "$side-command" ;;
    baton:-config:* | baton::config:-check | baton::backup: | baton::restore:) echo FILE ;;
    *:-*:*:*) _baton_rows "$side$flag" ;;
    client:*) _baton_rows client-flag "$dash" ;;
    baton:::) if [[ $begun == -* ]]; then _baton_rows baton-flag "$dash"; else _baton_rows baton-word; fi ;;
    baton::help:) _baton_rows baton-command ;;
    baton::*:) _baton_rows "after-$first" ;;
    *) _baton_rows "last-$first" "$dash" ;;
  esac
}

#!/bin/sh
# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
#
# from-help.sh PROGRAM FOLDER: makes the manual pages for orchestrator's names, and completion for bash and zsh, of what the program's
# help says. That happens at build time: `baton help` reads the configuration, which most users of an installation may not.
set -eu
program=$1 out=$2 here=$(dirname "$0")
mkdir -p "$out"
echo '{}' >"$out/empty.json"
baton() { "$program" -config "$out/empty.json" "$@" 2>&1; }

usage=$(baton)
flags=$(baton -h)
commands=$(baton help)
grants=$(baton help grants)
manual=$(baton help --man)
client=$("$program" --api none -h)
client_flags=$(printf '%s\n' "$client" | sed -n '/^Commands:/q; /^  -/p')

# rows PLACE TEXT SED: the rows that the sed program finds. None means that the help has changed its form.
rows() {
  found=$(printf '%s\n' "$2" | sed -nE "$3")
  [ -n "$found" ] || { echo "$0: the help of $program names nothing for '$1'" >&2; exit 1; }
  printf '%s\n' "$found" | sed "s/^/$1 /"
}

# flag_rows SIDE: of lines such as `  -R, -promotion-rule  prefer, neutral or must_not`, a row for each name, and for each choice.
flag_rows() {
  awk -v side="$1" -F '  +' '/^  -/ {
    choices = $3 ~ /^([a-z_]+, )*[a-z_]+ or [a-z_]+$/ ? split($3, choice, /, | or /) : 0
    names = split($2, name, /,? /)
    for (i = 1; i <= names && name[i] ~ /^-/; i++) {
      print side "-flag", name[i], $3
      for (j = 1; j <= choices; j++) print side name[i], choice[j]
    }
  }'
}

table() {
  rows baton-word "$usage" 's/^  baton (\[[^]]*\] )?([a-z][a-z-]*)(.*  +(.*)|.*)$/\2 \4/p'
  printf '%s\n' "$usage" | awk '$1 == "baton" && $2 ~ /^[a-z]/ {
    for (i = 3; i <= NF; i++) if (match($i, /--[a-z][a-z-]*/)) print "after-" $2, substr($i, RSTART, RLENGTH)
  }'
  rows after-grants "$grants" '/FLAVOUR one of /{s/.*FLAVOUR one of //; s/, /\n/g; p}'
  rows last-grants "$grants" '/FLAVOUR one of /{s/^[^[]*\[//; s/ [A-Z]+\] \[/\n/g; s/ [A-Z]+\].*//; p}'
  init=$(baton help init)
  for place in after-init last-init; do rows "$place" "$init" 's/^  (-[a-z-]+)( [^ ]+)?  +/\1 /p'; done
  for verb in $(printf '%s\n' "$usage" | awk '$1 == "baton" && $2 ~ /^[a-z]+$/ { print $2 }'); do
    help=$(baton help "$verb")
    case $help in *'  --json  '*) ;; *) continue ;; esac
    echo "verb $verb"
    rows "verb-$verb" "$help" 's/^  (--[a-z-]+)( TEXT)?  +/\1 /p'
  done
  rows valued "$flags" 's/^  (-[a-z-]+) text .*/\1/p'
  rows baton-command "$commands" 's/^\t([a-z0-9-]+) */\1 /p'
  rows client-command "$client" '/^Commands:/,$ s/^  ([a-z0-9-]+) */\1 /p'
  printf '%s\n' "$flags" | flag_rows baton
  printf '%s\n' "$client_flags" | flag_rows client
  printf '%s\n' "$client_flags" | flag_rows baton | grep '^baton-flag -api '
}
table=$(table)

# completion SHELL: the table, what the shells share, and this one's part.
completion() {
  sed -n 1,2p "$here/completion/offers.sh"
  printf "\n_baton_table() {\n  cat <<'ROWS'\n%s\nROWS\n}\n" "$table"
  sed '/^# SPDX/d; /^# shellcheck/d; s/^#$//' "$here/completion/offers.sh" "$here/completion/$1.sh"
}
{ completion bash && echo 'complete -F _baton baton orchestrator orchestrator-client'; } >"$out/baton"
{ completion bash && echo 'complete -F _baton orchestrator-client'; } >"$out/baton-client"
{ echo '#compdef baton orchestrator orchestrator-client' && completion zsh; } >"$out/_baton"
{ echo '#compdef orchestrator-client' && completion zsh; } >"$out/_baton-client"

printf '%s\n' "$manual" | sed '/^\.\\" Printed/d; s/^\.TH BATON/.TH ORCHESTRATOR/; s/^baton \\- /orchestrator \\- /
  s/^\.B baton$/.B orchestrator/
  s/^\.SH DESCRIPTION$/&\nThis is\n.BR baton (1)\nunder the name that scripts for orchestrator call.\n.PP/' >"$out/orchestrator.1"

{
  cat <<'PAGE'
.TH ORCHESTRATOR\-CLIENT 1
.nh
.SH NAME
orchestrator\-client \- run commands on a Baton or orchestrator service, over HTTP
.SH SYNOPSIS
.B orchestrator\-client
\-c COMMAND [FLAGS]
.SH DESCRIPTION
It needs neither a configuration file nor the backend.
Assignments in /etc/profile.d/orchestrator\-client.sh win over the environment.
Exit code 0: done. 1: failed, the message is on standard error. 5: an answer of an unexpected shape.
PAGE
  printf '%s\n' "$client" | sed -E '1d; s/\\/\\e/g; s/-/\\-/g
    s/^Flags.*/.SH FLAGS\n&/; s/^Commands:/.SH COMMANDS/; s/^For https: /.SH HTTPS\n/; s/^([A-Za-z].*):$/.SS \1/
    s/^  ([^ ]+( [^ ]+)*)  +/.TP\n.B \1\n\\\&/; s/^ +//'
  printf '.SH SEE ALSO\n.BR baton (1)\n'
} >"$out/orchestrator-client.1"
gzip -9nf "$out/orchestrator.1" "$out/orchestrator-client.1"

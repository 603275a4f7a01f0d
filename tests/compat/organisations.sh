# shellcheck shell=bash disable=SC2154,SC2034 # `record` sources this file, and shares variables with it.
# What `record` does with a default site, from January to August 2025. Every group comes from the wizard, and every member
# has a passkey. The steps are in `organisations/`.
#
#   Riverside   Ada (treasurer), Bo and Cy are the board, which has paid for a door and is voting on shelves. Ria and Rob are
#               members. Nora, Otto and Pia never signed in, and Una has just been invited. Release 0.1.2 deleted the
#               names of Otto, who owes dues, and of Pia, who has paid ahead.
#   Valley      A federation, with Roy as its treasurer. It is voting on a fair.
#   Summer      A venture of the Hikers (Hana) and the Swimmers (Sam). The Paddlers (Ria) joined on 4 March, and the
#               Swimmers left on 1 April. Late entries followed both changes, and the Swimmers' balance is partly paid.
#               Release 0.1.2 has claims instead, which are open, partly paid and paid.
#   Hall        Since 0.1.3. A co-op that elects in the room. Hugo (secretary) and Hedy (treasurer) have changed its member
#               list, and one more change waits. Hedy has a second passkey, Tablet. The annual meeting's minutes are signed,
#               and both of its elections are being confirmed. Only Sue (chair) has signed the work day's minutes.
#               Since 0.1.4, one handover confirms both elections before the terms end, Tom has signed in and his membership
#               has ended, and Roy has a task.

ports[valley]=18088
valley_mail_port=18089

record_organisations() {
  local mail_port=$valley_mail_port group
  mkdir -p "$work/organisations/mail"
  cd "$work/organisations" || return
  unset "${!FOLKMOOT_@}"
  echo '{}' >groups.json
  copy_assets
  node "$here/mailbox.mjs" "$mail_port" mail &
  node_pid=$!

  open_on 2025-01-06
  for group in riverside valley hikers swimmers paddlers hall; do on valley site founder-link new | jq -r .link >"$group.link"; done
  step cooperative january
  step federation january
  step venture clubs
  step venture start
  step hall january
  open_on 2025-03-04
  step cooperative march
  step federation march
  step venture admit
  step hall march
  open_on 2025-03-10
  step venture lateGrant
  open_on 2025-04-01
  step venture leave
  open_on 2025-04-08
  step venture lateTickets
  step hall april
  open_on 2025-08-12
  step cooperative august
  step federation august
  step hall august
  # A site sends its notifications and deletes expired data once a minute.
  sleep 75
  step answers record
  stop

  mkdir "$out/organisations"
  cp answers.jsonl "$out/organisations"
  keep_home valley "$out/organisations/home"
  jq --argjson time "$(site_time)" '. + {$time}' groups.json >"$out/organisations/facts.json"
}

# open_on DAY: starts the site on that morning, or moves its clock there.
open_on() {
  offset=$(($(date -d "$1 09:00" +%s) - $(date +%s)))
  if [[ -s valley.out ]]; then
    move_clock "$(url_of valley)"
  else
    start_linked valley
  fi
}

step() { SITE_URL=$(url_of valley) node "$here/organisations/main.mjs" "$@"; }

# shellcheck shell=bash disable=SC2154,SC2034 # `record` sources this file, and shares variables with it.
# What `record` does with a release's `folkmoot serve`. The site's clock starts on 1 January 2025, and jumps while the site runs.

members=(ann ben cleo dan eve flo)

record_site() {
  api=http://127.0.0.1:18086 admin=http://127.0.0.1:18087
  site=${api/127.0.0.1/localhost}
  kept=$out/site
  mkdir -p "$kept/files" "$work/site"
  cd "$work/site" || return
  unset "${!FOLKMOOT_@}"
  export FOLKMOOT_HOME=$work/site/home
  offset=$(($(date -d 2025-01-01 +%s) - $(date +%s)))
  start_site
  found_on_site
  prepare_groups
  hold_elections
  keep_books
  leave_elections_open
  save_site
}

# The `faketime` command would run the site as a child, which `stop` couldn't signal.
start_site() {
  write_offset
  LD_PRELOAD=$(faketime -m now printenv LD_PRELOAD) FAKETIME_TIMESTAMP_FILE=$work/offset FAKETIME_CACHE_DURATION=1 \
    FAKETIME_DONT_FAKE_MONOTONIC=1 FOLKMOOT_TRUST_CLOCK=true FOLKMOOT_LOG=error FOLKMOOT_MAX_REQUESTS_PER_MINUTE=10000 \
    "$binary" serve --json --daily-backups 0 --listen "${api#http://}" --admin-listen "${admin#http://}" --public-url "$site" >"$work/relay.out" &
  relay_pid=$!
  await test -s "$work/relay.out"
  await curl -fs "$admin/readyz"
}

site_time() { echo $(($(date +%s) + offset)); }
has_recent_block() { (($(date -d "$(curl -fs "$1/rpc/status" | jq -r .result.sync_info.latest_block_time)" +%s) > $(site_time) - 60)); }

write_offset() {
  printf '%+d\n' "$offset" >"$work/offset.new"
  mv "$work/offset.new" "$work/offset"
}

# move_clock URL: applies `offset` to the running site. A restart would be an outage, which cuts votes short.
move_clock() {
  write_offset
  await has_recent_block "$1"
  await curl -fs "$1/readyz"
}

skip_days() {
  offset=$((offset + $1 * 86400))
  move_clock "$api"
}

# as KEY ARGUMENT...
as() { folkmoot "${@:2}" --key "$1" --relayer "$site" || fail "failed: $*"; }
wallet_of() { cat "$1.address"; }
has_status() { folkmoot group show "$1" --proposal "$2" --json | jq -e --arg status "$3" '.proposal.status == $status'; }

# approve GROUP: four of the six members vote for the newest proposal.
approve() { votes "$1" yes ann ben cleo dan; }

found_on_site() {
  local index key flags list='' seats=() setup
  for index in "${!members[@]}"; do
    key=${members[index]} flags=()
    [[ $key != eve ]] || flags=(--ethereum)
    import_key "$key" "$(printf '%064x' $((index + 1)))" "${flags[@]}" >"$key.address"
    list+="${key^}=$(wallet_of "$key")"$'\n'
    seats+=(--member "${key^}=$(wallet_of "$key")")
  done
  import_key spare "$cleo_key" >spare.address

  rm -f "$work/cookies"
  setup=/setup/$(basename "$(cat "$(jq -r .setup_link_file "$work/relay.out")")")/founder
  sign_in "$setup" "$(wallet_of ann)" "$(printf '%064x' 1)"
  # A release without restore codes shows none, and ignores both fields.
  browser -f -o "$work/body" "$api$setup"
  submit "$setup" finish-setup "shown=$(sed -n 's/.*name="shown" value="\([^"]*\).*/\1/p' "$work/body")" \
    "restore-code=$(sed -n '/well restore-code/s/<[^>]*>//gp' "$work/body")"
  # The grocery is private and keeps books. The club and the trio are public.
  grocery=$(submit /found/group plan name=Grocery preset=consumer-cooperative currency=EUR privacy=members "members=$list" \
    button=found | cut -d / -f 3)
  club=$(folkmoot group create --name Club --preset consumer-cooperative "${seats[@]}" --json | jq -r .address)
  trio=$(folkmoot group create --name Trio --preset three-quarters --period 7d --bylaws "${seats[@]:0:6}" --json | jq -r .address)
  folkmoot site issue "$club" 900ustake
  sleep 3
}

prepare_groups() {
  local key
  as ann role appoint "$grocery" treasurer 1
  approve "$grocery"
  as ann teller appoint "$grocery" 1 2 3
  approve "$grocery"
  echo '{"bylaws": {"secret_elections": false}}' >bylaws.json
  as ann bylaws propose "$club" --file bylaws.json
  approve "$club"
  # The contract stores the reason why this payment fails.
  as ann propose "$club" --title 'Buy a van' --spend "$(wallet_of ben):5000ustake"
  approve "$club"
  folkmoot execute "$club" 2 --key operator || true
  as flo recovery new-code "$club"
  skip_days 15
  await has_status "$grocery" 2 executed
  await has_status "$club" 1 executed
  for key in ann ben cleo; do folkmoot teller new-code >"$kept/files/$key.code"; done
  for _ in 1 2 3; do
    for key in ann ben cleo; do as "$key" teller step "$grocery" --yes --code-file "$kept/files/$key.code"; done
  done
}

# stand GROUP KEY...: in the newest election.
stand() {
  local key
  for key in "${@:2}"; do as "$key" election stand "$1" "$(newest "$1")"; done
}

# ballots GROUP BALLOT...: the members vote in turn in the newest election. A ballot is a list of member numbers.
ballots() {
  local ballot index=0 marks number
  number=$(newest "$1")
  for ballot in "${@:2}"; do
    read -ra marks <<<"$ballot"
    as "${members[index++]}" election vote "$1" "$number" "${marks[@]}"
  done
}

hold_elections() {
  local key
  as ann election call "$grocery" chair --method up-to-1
  stand "$grocery" dan eve
  as ann election call "$club" board --places 2 --method scottish-stv
  stand "$club" ann ben cleo dan eve
  # Contract 0.4.0 recuses Ben, so that Ann's vote alone gives her his seat. Later contracts reject the proposal.
  as ann seat change "$trio" 2 --holder "$(wallet_of spare)"
  as ann vote "$trio" 1 yes --json >"$kept/files/ballot-receipt.json"
  skip_days 7
  ballots "$grocery" 4 4 5 4 --blank 4
  # Four candidates tie for last place. Each is on three ballots, which a winner needs since contract 0.4.2.
  ballots "$club" 1 1 '2 1 3 4' '3 1 4 5' '4 1 5 2' '5 1 2 3'
  skip_days 7
  for key in ann ben; do as "$key" teller count "$grocery" 3 --yes --code-file "$kept/files/$key.code"; done
  await has_status "$grocery" 3 executed
  await has_status "$club" 4 open
  ballots "$club" 2 2 2 2 3 3
  skip_days 7
  await has_status "$club" 4 executed
  folkmoot verify --group "$grocery" --proposal 3 --save "$kept/files/secret-count.json"
  folkmoot verify --group "$club" --proposal 3 --save "$kept/files/tied-count.json"
  folkmoot verify --group "$club" --proposal 4 --save "$kept/files/run-off-count.json"
}

keep_books() {
  as ann books record "$grocery" 500.00 EUR 'Market stall'
  as ben books confirm "$grocery" "$(folkmoot books show "$grocery" --json | jq -r '[.. | .reference? // empty][0]')"
  as ann books record "$grocery" 20.00 EUR 'Dues for March' --payer 2
  as ben books bank-details "$grocery" 'Ben Ode, DE89 3704 0044 0532 0130 00'
  echo 'Flour, 42.80' >flour.txt
  as ben books request "$grocery" 42.80 EUR Flour --receipt flour.txt
  approve "$grocery"
  await has_status "$grocery" 4 executed
  rm "$work/cookies"
  sign_in "/groups/$club/talk" "$(wallet_of ann)" "$(printf '%064x' 1)"
  submit "/groups/$grocery/proposals/4/talk" post 'words=Rye next time'
  printf 'name,email\nGus,gus@example.org\nHal,hal@example.org\n' >people.csv
  as ann invitation upload "$grocery" people.csv
  approve "$grocery"
  await has_status "$grocery" 5 executed
}

leave_elections_open() {
  local link name
  as ann election call "$club" chair --method scottish-stv
  stand "$club" eve flo
  skip_days 7
  ballots "$club" 5 5 5 6 6 6
  as ann election call "$grocery" board --places 1 --method up-to-1
  stand "$grocery" ben cleo
  skip_days 7
  await has_status "$club" 6 open
  ballots "$club" 6 6 5
  ballots "$grocery" 3 3 2 3
  as eve election vote "$grocery" 6 2 --json >"$kept/files/order-receipt.json"
  as ann invitation send "$grocery" 1 --person Gus --print --json >"$kept/files/invitation.json"
  link=$(as ann invitation requests "$grocery" --link on --json | jq -r .link)
  for name in Ida Jo; do submit "${link#"$site"}" ask-to-join "name=$name" "email=${name,}@example.org"; done
}

save_site() {
  as ann register archive "$grocery" "$kept/files/archive.json"
  stop
  folkmoot site export "$kept/files/chain.export"
  LD_PRELOAD=$(faketime -m now printenv LD_PRELOAD) FAKETIME=$offset FAKETIME_DONT_FAKE_MONOTONIC=1 folkmoot backup "$kept/files/site.backup"
  # A published test key.
  echo 'AGE-SECRET-KEY-1GFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPQ4EGAEX' >"$kept/files/backup.identity"
  folkmoot backup "$kept/files/to-a-key.backup" --recipient age1zvkyg2lqzraa2lnjvqej32nkuu0ues2s82hzrye869xeexvn73equnujwj
  folkmoot backup "$kept/files/to-a-passphrase.backup" --backup-passphrase-file home/passphrase
  keep_home home "$kept/home"
  jq -n --arg grocery "$grocery" --arg club "$club" --arg trio "$trio" --argjson time "$(site_time)" '$ARGS.named' >"$kept/facts.json"
}

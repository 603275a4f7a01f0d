# shellcheck shell=bash disable=SC2154 # `record` sources this file, and defines the rest of the variables.
# What `record` does with a release. `populate` fills the files that are kept. `use_again` then works with them, and the
# compatibility suite replays its steps.

# Published test keys.
cleo_key=1111111111111111111111111111111111111111111111111111111111111111
eve_key=4c0883a69102937d6231471b5dbb6204fe5129617082792ae468d01a3f362318

import_key() {
  printf '%s\n' "$2" >"$work/secret"
  folkmoot keys import "$1" --from-file "$work/secret" --work-factor 10 --json "${@:3}" | jq -r .address
}

import_account() {
  import_key "$1" "$(jq -r ".accounts[$2].mnemonic" "$work/chain.out")" --path "$(jq -r ".accounts[$2].path" "$work/chain.out")"
}

address_of() { jq -r --arg name "$1" '.groups[] | select(.name == $name).address' federation.manifest.json; }
newest() { folkmoot group show "$1" --json | jq .group.proposals; }

# votes GROUP CHOICE KEY...: on the group's newest proposal.
votes() {
  local key number
  number=$(newest "$1")
  for key in "${@:3}"; do folkmoot vote "$1" "$number" "$2" --key "$key"; done
}

populate() {
  start_chain
  make_keys
  found_groups
  configure
  start_relay
  decide
  sign_files
  share
  discuss
  leave_a_ballot_waiting
}

make_keys() {
  ann=$(import_account ann 0)
  ben=$(import_account ben 1)
  relayer=$(import_account relayer 2)
  cleo=$(import_key cleo "$cleo_key")
  eve=$(import_key eve "$eve_key" --ethereum)
  folkmoot keys new spare --work-factor 10 2>/dev/null
}

found_groups() {
  local preset
  cat >federation.toml <<TOML
[[groups]]
name = "Bakery"
deposit = "5000ustake"
representatives = ["Ann"]
group_accounts = ["$relayer"]
charter = { preset = "majority", period = "3d", upstream_rule = "majority", upstream_period = "3d" }
seats = [{ name = "Ann", wallet = "$ann" }, { name = "Ben", wallet = "$ben" }, { name = "Eve", wallet = "$eve" }]

[[groups]]
name = "Farm"
group_accounts = ["$relayer"]
charter = { preset = "majority", period = "3d", upstream_rule = "majority", upstream_period = "3d" }
seats = [{ name = "Ann", wallet = "$ann" }, { name = "Ben", wallet = "$ben" }, { name = "Cléo", wallet = "$cleo" }]

[[groups]]
name = "Valley"
deposit = "900ustake"
group_accounts = ["$relayer"]
charter = { preset = "equal-partners", period = "7d", relay_buffer = "4d" }
seats = [{ group = "Bakery", lead_time = "3d" }, { group = "Farm", lead_time = "3d" }]
TOML
  folkmoot deploy federation.toml --key ann
  bakery=$(address_of Bakery) farm=$(address_of Farm) valley=$(address_of Valley)
  circle=$(folkmoot group create --name Circle --preset sociocratic-circle --delegation everywhere --group-account "$relayer" \
    --member "Ann=$ann" --member "Ben=$ben" --member "Eve=$eve" --key ann --json | jq -r .address)
  mkdir charters
  for preset in $(folkmoot charter presets --json | jq -r '.presets[].name'); do
    folkmoot charter show --preset "$preset" --json | jq -c .charter >"charters/$preset.json"
  done
  folkmoot names add miller "$ben"
}

configure() {
  {
    printf 'listen = "%s"\ncarrier = "relayer"\npoll_interval_ms = 100\n' "${api#http://}"
    printf 'admin_listen = "%s"\npublic_url = "%s"\n' "${admin#http://}" "${api/127.0.0.1/localhost}"
    printf 'pages = true\ncommons = "%s"\n' "$valley"
    folkmoot relay init --config "$work/init.toml" >&2
    grep -vE '^(listen|admin_listen|carrier|poll_interval_ms|pages) ' "$work/init.toml"
  } >relay.toml
}

# Both clubs take their seats in the joint group, and name their representatives.
finish_deploying() {
  local group number
  for _ in 1 2 3; do
    for group in "$bakery" "$farm"; do
      for number in $(folkmoot group show "$group" --proposals --json | jq '.proposals[] | select(.status == "open").proposal'); do
        folkmoot vote "$group" "$number" yes --key ann 2>/dev/null || true # deploy may have cast this vote
        folkmoot vote "$group" "$number" yes --key ben
      done
    done
    settle
    folkmoot deploy federation.toml --key ann
  done
}

decide() {
  finish_deploying
  folkmoot propose "$bakery" --title 'Pay the miller' --text 'Rye, 40 kg' --spend "$ben:300ustake" --key ann
  paid=$(newest "$bakery")
  votes "$bakery" yes ann
  folkmoot vote "$bakery" "$paid" yes --reason 'Good flour' --key eve --relayer "$api"
  settle

  # A joint proposal on which the Bakery has decided and the Farm has not.
  folkmoot propose "$bakery" --upstream "$valley" --title 'Harvest feast' --spend "$ann:100ustake" --key ann
  joint=$(newest "$valley")
  settle
  votes "$bakery" yes ann ben
  mirror=$(newest "$farm")
  votes "$farm" yes ann

  folkmoot propose "$circle" --title 'Meet on Sundays' --key ann
  folkmoot vote "$circle" 1 object --reason 'The market is on Sunday' --key ben
  folkmoot delegate to "$circle" 2 --for 90d --key ann
  folkmoot treasury stake "$bakery" 700ustake --key ben
  printf 'Bread first.\n' >bylaws.txt
  folkmoot document adopt "$bakery" bylaws bylaws.txt --title Bylaws --uri https://example.org/bylaws --key ann
  votes "$bakery" yes ann ben
  folkmoot propose "$bakery" --title 'A second oven' --spend "$ben:1000ustake" --key ann
  oven=$(newest "$bakery")
  votes "$bakery" yes ann
  settle
}

sign_files() {
  folkmoot sign order "$bakery" --act '{"propose":{"proposal":{"title":"Close on Mondays"}}}' --key eve --out order.json
  folkmoot sign order "$farm" --act '{"propose":{"proposal":{"title":"Plant pears"}}}' --key cleo --out order-adr036.json
  folkmoot sign ballot "$circle" 1 consent --key eve --format eip191 --out ballot.json
  folkmoot sign order "$circle" --act '{"propose":{"proposal":{"title":"Buy chairs"}}}' --key eve --out "$work/carried.json"
  folkmoot carry "$work/carried.json" --relayer "$api"
  browser -f -o record.json "$api/groups/$bakery/proposals/$paid/record.json"
}

# register GROUP NAME DOMAIN KEY
register() {
  local id
  id=$(folkmoot coop register "$1" --name "$2" --domain "$3" --currency EUR --coin 1ustake --steward 1 --mandate 200EUR \
    --relayer "$api" --key "$4" --json | jq -r .aggregate_id)
  folkmoot coop put-to-vote "$id" --relayer "$api" --key "$4"
  settle
  votes "$1" yes ann ben
  settle
}

share() {
  local at=(--relayer "$api")
  register "$bakery" Bakery bakery.example eve
  register "$farm" Farm farm.example cleo
  folkmoot coop enrol --email ann@bakery.example --skill baking --key ann --as bakery.example "${at[@]}"
  folkmoot coop enrol --key ann --as farm.example "${at[@]}"
  jq -n '{name: "Ladder", resource_type: "tool", access_model: "open",
    cost_model: {rate: {cents: 100, currency: "EUR"}, per: "hour"}}' >"$work/ladder.json"
  ladder=$(folkmoot resource offer "$work/ladder.json" --key ann --as bakery.example "${at[@]}" --json | jq -r .aggregate_id)
  day=$(date -d '+30 days' +%F)
  booking=$(folkmoot booking request "$ladder" "${day}T09:00" "${day}T11:00" --key ann --as farm.example "${at[@]}" --json |
    jq -r .aggregate_id)
  folkmoot aid request 'Our cellar is flooded' --key ann --as farm.example "${at[@]}"
  folkmoot labour record 'Picking apples' "$(date +%F)" 30 --key ann --as bakery.example "${at[@]}"
  # A checkpoint is signed once a minute.
  await folkmoot journal verify
}

discuss() {
  local group=/groups/$farm
  sign_in "$group/talk" "$cleo" "$cleo_key"
  thread=$group/proposals/$mirror/talk
  submit "$thread" post 'words=I will bring cider'
  printf 'Cider, 20 litres\n' >"$work/menu.txt"
  browser -fL -F form=attach -F "csrf=$(csrf)" -F "file=@$work/menu.txt" -o "$work/body" "$api$thread"
  attachment=$(grep -om 1 '/files/[0-9]*' "$work/body")
  round=$(submit "$group/talk" round 'question=How was the harvest?')
  submit "$round" post 'words=Wet, but plentiful'
  submit "$group/talk" meeting title=Assembly "when=${day}T19:30" link=https://meet.example.org/farm
  poll=$(submit "$group/polls" poll 'poll-question=Where to?' $'choices=Lake\nHills' period=2)
  submit "$poll" answer poll-answer=1
  submit /notifications calendar
  calendar=$(grep -om 1 '/members/[^"<]*calendar.ics[^"<]*' "$work/body" | tail -n 1)
}

# The relayer stops with a ballot that has a receipt, and whose transaction never reaches a block.
leave_a_ballot_waiting() {
  stop
  start_chain --block-time 1h
  start_relay
  timeout 4 "$binary" vote "$bakery" "$oven" yes --key eve --relayer "$api" 2>/dev/null || true
  waiting=$(sqlite3 folkmoot.sqlite "SELECT receipt FROM ballots WHERE state = 'received'")
  carried=$(sqlite3 folkmoot.sqlite "SELECT receipt FROM ballots WHERE state = 'carried'")
  [[ $waiting ]] || fail "no ballot waits"
  kill "$relay_pid" && wait "$relay_pid"
  relay_pid=''
}

use_again() {
  read_groups
  read_relayer
  read_pages
  use_commons
  go_on_deciding
  use_signed_files
}

read_groups() {
  local file group
  run values keys list
  for group in "$bakery" "$farm" "$valley" "$circle"; do
    run values group show "$group"
    run values charter show "$group"
    run values role list "$group"
  done
  run values group list
  run values group show "$farm" --proposals --all
  run values group show "$bakery" --proposal "$paid"
  run values group show "$valley" --proposal "$joint"
  run values group show "$circle" --proposal 1 --as ann
  run values group admission "$valley" "$circle"
  run values objection list "$circle" 1
  run values delegate list "$circle"
  run values document list "$bakery"
  run values document show "$bakery" bylaws
  run values document check "$bakery" bylaws bylaws.txt
  run values treasury show "$valley"
  run values treasury stakes "$bakery" 2
  run values treasury claims "$bakery"
  run shape charter presets
  for file in charters/*.json; do run shape charter explain "$file"; done
  run values names list
  run values seat list "$farm"
}

read_relayer() {
  http values GET "/api/v1/receipts/$carried"
  http shape GET "/api/v1/receipts/$waiting"
  http shape GET "/api/v1/receipts/$(printf '0%.0s' {1..64})"
  run shape group show "$bakery" --proposal "$oven"
  run shape relay status
  run shape relay duties
  http values POST "/api/v1/groups/$circle/proposals/1/ballot-form" "{\"choice\": \"yes\", \"wallet\": \"$eve\"}"
  http shape POST "/api/v1/groups/$bakery/order-form" "{\"wallet\": \"$eve\", \"act\": {\"leave\": {}}}"
  run shape relay plan
}

read_pages() {
  run shape journal check
  run shape journal verify
  run shape inbox --as ben
  run shape treasury movements "$bakery"
  page "/groups/$bakery/proposals/$paid" 'Good flour'
  page "$calendar" Assembly
  http values GET "/groups/$bakery/proposals/$paid/record.json"
  sign_in "/groups/$farm/talk" "$cleo" "$cleo_key"
  jq -nc --arg path "/groups/$farm/talk" '{step: "sign_in", $path, key: "cleo"}' >>"$out/session.jsonl"
  http values GET '/my-words?format=json'
  page "$thread" 'I will bring cider'
  page "$attachment" 'Cider, 20 litres'
  page "$round" 'Wet, but plentiful'
  page "$poll" Hills
  submit "$thread" post 'words=And apples'
  jq -nc --arg path "$thread" '{step: "comment", $path, text: "And apples"}' >>"$out/session.jsonl"
  page "$thread" 'And apples'
}

use_commons() {
  local baker=(--key ann --as bakery.example --relayer "$api") kind
  for kind in coop resource booking labour aid; do run values "$kind" list "${baker[@]}"; done
  run values coop members "${baker[@]}"
  run values booking show "$booking" "${baker[@]}"
  run values event list "${baker[@]}"
  run shape booking cancel "$booking" --key ann --as farm.example --relayer "$api"
  run shape booking request "$ladder" "${day}T12:00" "${day}T13:00" --key ann --as farm.example --relayer "$api"
  run shape event report "${baker[@]}"
}

go_on_deciding() {
  run shape deploy federation.toml --key ann
  run shape vote "$farm" "$mirror" yes --key ben
  settle
  run shape group show "$valley" --proposal "$joint"
  run shape treasury contribute "$bakery" 50ustake --key ben
  run shape propose "$bakery" --title 'New scales' --spend "$ben:20ustake" --key ann
  local scales
  scales=$(newest "$bakery")
  run shape vote "$bakery" "$scales" no --dry-run --key eve
  run shape vote "$bakery" "$scales" no --reason 'Too soon' --key eve --relayer "$api"
  run shape withdraw "$bakery" "$scales" --key ann
  run shape propose "$circle" --title 'Decide by consensus' --amend-charter charters/consensus-community.json --key ann
  run shape group create --name Choir --preset consensus --member "Ann=$ann" --key ann
  run shape treasury take "$bakery" 100ustake --dry-run --key ben
}

use_signed_files() {
  run values verify order.json order-adr036.json ballot.json
  run values verify record.json
  run shape carry order.json ballot.json --key ben
  run shape carry order-adr036.json --relayer "$api"
  run shape propose "$bakery" --title 'Pay by name' --spend miller:5ustake --key ann
}

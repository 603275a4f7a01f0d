# shellcheck shell=bash disable=SC2154,SC2034 # `record` sources this file, and shares variables with it.
# What `record` does with two linked sites, on 1 March 2025. Both clubs are for members only, and invite them by mail.
#
#   town   Hikers: Hana, Hugo, and Rosa with a voting card. The joint venture Summer is on this site.
#   lake   Swimmers: Sam and Sue. Their bank account holds the venture's money.
#
#   Summer's proposals   1 Barbecue (paid), 2 Tent (unpaid), 3 Band (waits for Sue's vote)
#   Hikers' proposals    1 to 4 are about Summer, 5 Maps (paid), 6 Rope (unpaid), 7 a motion for the meeting on 21 March

declare -A ports=([town]=18083 [lake]=18084)
declare -A site_of=([hana]=town [hugo]=town [sam]=lake [sue]=lake)
mail_port=18085

record_linked() {
  kept=$out/linked
  mkdir -p "$kept"/{town,lake}/files "$work/linked/mail"
  cd "$work/linked" || return
  unset "${!FOLKMOOT_@}"
  offset=$(($(date -d '2025-03-01 09:00' +%s) - $(date +%s)))
  node "$here/mailbox.mjs" "$mail_port" mail &
  node_pid=$!
  start_linked town
  start_linked lake
  hikers=$(found_club Hikers hana hugo rosa)
  swimmers=$(found_club Swimmers sam sue)
  join_with_card
  open_books "$hikers" hana hugo
  open_books "$swimmers" sam sue
  subscribe hugo digest
  subscribe sue each
  form_venture
  spend_jointly
  keep_club_books
  call_meeting
  record_answers
  stop
  save_linked town --arg hikers "$hikers" --arg summer "$summer"
  save_linked lake --arg swimmers "$swimmers" --arg summer "$summer_at_lake"
}

start_linked() {
  write_offset
  LD_PRELOAD=$(faketime -m now printenv LD_PRELOAD) FAKETIME_TIMESTAMP_FILE=$work/offset FAKETIME_CACHE_DURATION=1 \
    FAKETIME_DONT_FAKE_MONOTONIC=1 FOLKMOOT_LOG=error FOLKMOOT_TRUST_CLOCK=true FOLKMOOT_MAX_REQUESTS_PER_MINUTE=10000 \
    FOLKMOOT_HOME=$PWD/$1 "$binary" serve --json --daily-backups 0 --listen "127.0.0.1:${ports[$1]}" --admin-listen 127.0.0.1:0 \
    --public-url "$(url_of "$1")" >"$1.out" &
  site_pids+=" $!"
  await test -s "$1.out"
  await curl -fs "$(jq -r .admin "$1/running.json")/readyz"
  on "$1" site mail set --server 127.0.0.1 --port "$mail_port" --from "$1@example.org"
}

url_of() { echo "http://localhost:${ports[$1]}"; }
secret_of() { printf %s "$1" | sha256sum | cut -d ' ' -f 1; }

# on SITE ARGUMENT...
on() { FOLKMOOT_HOME=$PWD/$1 FAKETIME_DONT_FAKE_MONOTONIC=1 faketime -m -f "$offset" "$binary" "${@:2}" --json; }

# by MEMBER ARGUMENT...
by() { FOLKMOOT_KEY=$1 FOLKMOOT_RELAYER=$(url_of "${site_of[$1]}") on "${site_of[$1]}" "${@:2}"; }

# awaited FILTER MEMBER ARGUMENT...: repeats a command until the filter finds something in its answer, and prints that.
awaited() {
  local found
  for _ in {1..40}; do
    if found=$(by "${@:2}" 2>error | jq -er "$1") && [[ $found ]]; then
      echo "$found"
      return
    fi
    sleep 1
  done
  fail "timed out: $* $(cat error)"
}

# mailed MEMBER REGEX: waits for a mail, and prints the part that matches.
mailed() {
  await grep -qE "$2" "mail/$1@example.org"
  grep -oEm 1 "$2" "mail/$1@example.org"
}

invitation_of() { mailed "$1" 'http://[^ ]*/join/[^ ]*#[A-Za-z0-9_-]+'; }

# item MEMBER GROUP LIST CENTS: prints the ID of an item of `books status`.
item() { awaited ".$3[] | select(.amount == \"$4\").id" "$1" books status "$2"; }

# reaches MEMBER GROUP PROPOSAL STATUS
reaches() { awaited ".proposal.status == \"$4\"" "$1" group show "$2" --proposal "$3"; }

# agree GROUP PROPOSAL MEMBER...
agree() {
  local member
  reaches "$3" "$1" "$2" open
  for member in "${@:3}"; do by "$member" vote "$1" "$2" yes >"$kept/${site_of[$member]}/files/ballot-receipt.json"; done
}

# found_club NAME FOUNDER MEMBER [INVITEE]: prints the club's address.
found_club() {
  local member link club
  echo name,email >people.csv
  for member in "${@:2}"; do echo "${member^},$member@example.org" >>people.csv; done
  for member in "$2" "$3"; do
    FOLKMOOT_HOME=$PWD/${site_of[$2]} import_key "$member" "$(secret_of "$member")" >"$member.address"
  done
  link=$(on "${site_of[$2]}" site founder-link new | jq -r .link)
  club=$(by "$2" group create --name "$1" --members-file people.csv --me "$2@example.org" --currency USD \
    --upstream-rule majority --link "$link" | jq -r .address)
  by "$3" invitation claim "$(invitation_of "$3")" >/dev/null
  echo "$club"
}

# open_books CLUB FOUNDER MEMBER
open_books() {
  by "$2" books record "$1" 1000 USD 'Opening balance'
  by "$3" books confirm "$1" "$(item "$3" "$1" to_confirm 100000)"
}

# Copies the scripts with which the release's pages sign.
copy_assets() {
  local file
  mkdir assets
  echo '{"type": "module"}' >assets/package.json
  for file in card-code private-key webauthn; do source_of "$(files_of "/pages/assets/$file.js$")" >"assets/$file.js"; done
}

# Joining by a mailed link also subscribes Rosa.
join_with_card() {
  copy_assets
  node "$here/card.mjs" "$PWD/assets" "$(invitation_of rosa)" >"$kept/town/files/rosa.card"
}

# subscribe MEMBER each|digest: also keeps the browser's cookies.
subscribe() {
  local api files=$kept/${site_of[$1]}/files
  api=$(url_of "${site_of[$1]}")
  rm -f "$work/cookies"
  sign_in /notifications "$(wallet_of "$1")" "$(secret_of "$1")"
  submit /notifications subscribe "mail=$1.news@example.org" "often=$2"
  submit "$(mailed "$1.news" '/mail/[^/ ]*/confirm')" confirm-mail
  awk 'NF == 7 && $6 ~ /folkmoot/ { printf "%s=%s; ", $6, $7 }' "$work/cookies" >"$files/$1.cookies"
}

form_venture() {
  local link started='select(.stage == "started").venture'
  link=$(by hana venture start "$hikers" --name Summer --share 400 --partner Swimmers=600 --account-holder Swimmers |
    jq -r '.links[0].link')
  by sam venture accept "$swimmers" "$link"
  join_venture "$hikers" hana hugo
  join_venture "$swimmers" sam sue
  summer=$(awaited "$started" hana venture list)
  summer_at_lake=$(awaited "$started" sam venture list)
  by sam books record-transfer "$summer_at_lake" "$(item sam "$summer_at_lake" transfers 60000)"
  by hugo books confirm "$summer" "$(item hugo "$summer" to_confirm 60000)"
  by hana books record-transfer "$hikers" "$(item hana "$hikers" transfers 40000)"
  # The Hikers' share is left waiting for its confirmation.
  item sam "$summer_at_lake" to_confirm 40000
  awaited '.balance == "60000"' hana books status "$summer"
}

# join_venture CLUB FOUNDER MEMBER
join_venture() {
  awaited ".partners[] | select(.group == \"$1\").state == \"to_propose\"" "$2" venture list
  by "$2" venture propose "$1" Summer
  agree "$1" 1 "$2" "$3"
  reaches "$2" "$1" 1 executed
}

# request MEMBER GROUP DOLLARS PURPOSE FLAG...: with a receipt.
request() {
  echo "$4, $3.00" >"${4,}.txt"
  by "$1" books request "$2" "$3" USD "$4" --receipt "${4,}.txt" "${@:5}"
}

spend_jointly() {
  request hana "$summer" 300 Barbecue --supplier 'Smoky Catering'
  agree "$hikers" 2 hana hugo
  agree "$swimmers" 2 sam sue
  by sam books mark-paid "$swimmers" "$(item sam "$swimmers" to_pay 30000)" TX-1
  request hana "$summer" 120 Tent --supplier 'Canvas Hire' --bank-details 'NL91 ABNA 0417 1643 00'
  agree "$hikers" 3 hana hugo
  agree "$swimmers" 3 sam sue
  item sam "$swimmers" to_pay 12000
  request hana "$summer" 80 Band --supplier 'The Reeds'
  agree "$hikers" 4 hana hugo
  agree "$swimmers" 4 sam
  by sue comment add "$summer_at_lake" 3 'Do they play waltzes?'
  awaited 'select(tostring | contains("waltzes"))' hugo comment list "$summer" 3
}

keep_club_books() {
  by hana books dues set "$hikers" 30 USD --every year --from 2025-03-01 --bank-details 'Hikers, GB29 NWBK 6016 1331 9268 19'
  by hana books record "$hikers" 30 USD Dues --payer 2
  by hugo books confirm "$hikers" "$(item hugo "$hikers" to_confirm 3000)"
  by hugo books bank-details "$hikers" 'Hugo, DE89 3704 0044 0532 0130 00'
  request hugo "$hikers" 15 Maps
  agree "$hikers" 5 hana hugo
  by hana books mark-paid "$hikers" "$(item hana "$hikers" to_pay 1500)" TX-2
  request hugo "$hikers" 25 Rope
  agree "$hikers" 6 hana hugo
  item hana "$hikers" to_pay 2500
  printf 'date,amount,description\n2025-03-01,1000.00,Opening balance\n2025-03-01,-15.00,TX-2\n2025-03-01,30.00,Rosa\n' >statement.csv
  by hana books import "$hikers" statement.csv
}

call_meeting() {
  meeting=$(by hana meeting call "$hikers" Assembly --at 2025-03-21T08:30 --place Hall --topic Report | jq .id)
  by hana propose "$hikers" --title 'Walk on Sundays' --text 'From April' --meeting "$meeting"
  # A site sends its notifications once a minute.
  sleep 65
  mailed rosa Assembly
  mailed sue.news Band
  mailed rosa '/mail/[^/ ]*/stop' >"$kept/town/files/rosa.unsubscribe"
}

# answers MEMBER GROUP PATH...: writes down what a script's token reads at these paths below the group.
answers() {
  local token path
  token=$(by "$1" token create "$2" Records | grep -oE 'folkmoot_token_[^"]+')
  for path in "${@:3}"; do
    path=/api/v1/groups/$2$path
    curl -fsS --oauth2-bearer "$token" "$(url_of "${site_of[$1]}")$path" |
      jq -c --arg path "$path" --arg token "$token" '{$path, $token, answer: .}' ||
      fail "$1 can't read $path"
  done >>"$kept/${site_of[$1]}/answers.jsonl"
}

# receipt MEMBER GROUP: does the same for the receipt of the unpaid payment in the group's recorded books.
receipt() {
  local id
  id=$(jq -r --arg path "/api/v1/groups/$2/books" 'select(.path == $path).answer.to_pay[0].receipt.id' \
    "$kept/${site_of[$1]}/answers.jsonl")
  answers "$1" "$2" "/books/receipts/$id"
}

record_answers() {
  local common=('' /members /proposals /proposals/{1,2,3}{,/votes,/comments} /books /books/{ledger,report})
  answers hana "$hikers" "${common[@]}" /register /invitations /books/{dues,arrears,statement} /proposals/{4,5,6,7} \
    "/meetings/$meeting"
  receipt hana "$hikers"
  answers hugo "$hikers" /books/dues
  answers hana "$summer" "${common[@]}"
  answers sam "$swimmers" "${common[@]}" /register /proposals/4{,/votes}
  answers sam "$summer_at_lake" "${common[@]}"
}

# save_linked SITE JQ-ARGUMENT...
save_linked() {
  keep_home "$1" "$kept/$1/home"
  jq -n "${@:2}" --argjson time "$(site_time)" '$ARGS.named' >"$kept/$1/facts.json"
}

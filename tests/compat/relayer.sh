# shellcheck shell=bash disable=SC2154,SC2034 # `record` sources this file, and shares variables with it.
# What `record` does with a relayer's folder that `deploy` made. Each group signs with its own account, and the relayer's main
# account pays through fee grants. The relayer is down when the Bakery decides on Valley #1, so that vote misses its deadline.

record_relayer() {
  node=http://127.0.0.1:18658 api=http://127.0.0.1:18090 admin=http://127.0.0.1:18091
  mkdir -p "$work/relayer"
  cd "$work/relayer" || return
  unset "${!FOLKMOOT_@}"
  export FOLKMOOT_HOME=operator FOLKMOOT_NODE=$node FOLKMOOT_PASSPHRASE='only for fixtures'
  export FOLKMOOT_LISTEN=${api#http://} FOLKMOOT_ADMIN_LISTEN=${admin#http://}
  start_chain
  ann=$(import_account ann 0)
  ben=$(import_account ben 1)
  deploy_with_relayer
  FOLKMOOT_HOME=relayer start_relay
  finish_deploying
  miss_a_deadline
  curl -fs "$node/status" | jq -r '.result.sync_info.latest_block_time[:19] + "Z" | fromdate + 1' >"$work/time.txt"
  stop
  keep_home . "$out/relayer"
  cp "$work/time.txt" "$out/relayer"
}

deploy_with_relayer() {
  local group
  {
    printf '[relayer]\nhome = "relayer"\ndeposit = "100000000ustake"\n'
    for group in Bakery Farm; do
      printf '\n[[groups]]\nname = "%s"\nrepresentatives = ["Ann"]\n' "$group"
      echo 'charter = { preset = "majority", period = "3d", upstream_rule = "majority", upstream_period = "3d" }'
      printf 'seats = [{ name = "Ann", wallet = "%s" }, { name = "Ben", wallet = "%s" }]\n' "$ann" "$ben"
    done
    printf '\n[[groups]]\nname = "Valley"\ndeposit = "900ustake"\n'
    echo 'charter = { preset = "equal-partners", period = "7d" }'
    echo 'seats = [{ group = "Bakery", lead_time = "3d" }, { group = "Farm", lead_time = "3d" }]'
  } >federation.toml
  folkmoot deploy federation.toml --key ann
  bakery=$(address_of Bakery) farm=$(address_of Farm) valley=$(address_of Valley)
}

miss_a_deadline() {
  folkmoot propose "$bakery" --upstream "$valley" --title 'Harvest feast' --spend "$ann:100ustake" --key ann
  settle
  kill "$relay_pid" && wait "$relay_pid"
  relay_pid=''
  rm "$work/relay.out"
  votes "$bakery" yes ann ben
  folkmoot localnet time forward 8d
  FOLKMOOT_HOME=relayer start_relay
  await has_missed_job
}

has_missed_job() { [[ $(sqlite3 relayer/folkmoot.sqlite 'SELECT id FROM duties WHERE missed_at IS NOT NULL') ]]; }

# Shared by .ci/run and .ci/full, which source it from the repository root.
# shellcheck shell=bash

cache=${XDG_CACHE_HOME:-$HOME/.cache}/folkmoot
mkdir -p "$cache"
export CARGO_TERM_COLOR=never
# Lets the compiler's allocator use huge pages, because page faults are slow in a virtual machine.
export MALLOC_CONF=${MALLOC_CONF:-thp:always,metadata_thp:always}

if [[ -z ${CARGO_TARGET_DIR:-} ]]; then
  # Cargo detects changes by file times, which are all new in a fresh clone, and compiles the checkout's path into tests. So
  # the checks run in a copy at a fixed path, where only files with new contents get new times.
  scripts/apt-install rsync
  rsync --recursive --links --perms --checksum --delete --delete-excluded \
    --exclude /target --exclude /artifacts --exclude node_modules ./ "$cache/source"
  cd "$cache/source" || exit
  echo "running in $PWD"
  # Cargo also reads the configuration of a parent folder, so README's commands run as they are written.
  install -D -m 644 .cargo/optimised.toml "$cache/.cargo/config.toml"
  export CARGO_TARGET_DIR=$cache/target
  # Cargo never deletes artifacts of old dependencies or toolchains. The incremental data goes first, because it grows
  # fastest, and losing it rebuilds nothing.
  for folder in "$CARGO_TARGET_DIR/debug/incremental" "$CARGO_TARGET_DIR"; do
    if [[ -d $folder ]] && (($(du -s --block-size=1G "$CARGO_TARGET_DIR" | cut -f1) > 30)); then
      echo "$CARGO_TARGET_DIR is larger than 30 GiB: deleting $folder"
      rm -rf "$folder"
    fi
  done
fi
CARGO_TARGET_DIR=$(realpath -m "$CARGO_TARGET_DIR")

summary=()
failures=0

# Runs a command in a subshell that stops at its first error. A failure is recorded, and later parts still run.
part() { # name, command…
  local name=$1 from=$SECONDS status result=ok
  shift
  printf '\n=== %s\n' "$name"
  # Inside `if` or `||`, bash would ignore errexit in the subshell.
  set +e
  (set -e; "$@")
  status=$?
  set -e
  # These two exit with 77 if they lack the pinned tools, and so couldn't compare the bytes.
  if ((status == 77)) && [[ $name == wasm || $name == booth ]]; then
    result=UNCHECKED
  elif ((status != 0)); then
    result=FAILED
    failures=$((failures + 1))
  fi
  summary+=("$(printf '%-20s %-9s %5d s' "$name" "$result" $((SECONDS - from)))")
  printf '=== %s\n' "${summary[-1]}"
}

# Prints each part's result and time. Fails if any part failed.
report() {
  printf '\n'
  printf '%s\n' "${summary[@]}"
  printf '%-30s %5d s\n' total "$SECONDS"
  ((failures == 0))
}

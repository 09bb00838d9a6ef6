# shellcheck shell=bash
# Starts and stops the brokers of the walks. Broker N listens on BASE_PORT + N. Brokers 1 to 3 are also the controllers.
set -euo pipefail

SPLASHDAM=${SPLASHDAM:-$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)/bin/splashdam}
BASE_PORT=${BASE_PORT:-9090}

address() { echo "127.0.0.1:$((BASE_PORT + $1))"; }

bootstrap=$(address 1),$(address 2),$(address 3)
quorum=1@$(address 11),2@$(address 12),3@$(address 13)
pids=()

work=$(mktemp -d)
cd "$work"
trap clean_up EXIT

clean_up() {
    local status=$? pid
    for pid in ${pids[@]+"${pids[@]}"} $(jobs -p); do
        pkill -9 -P "$pid" || true
        kill -9 "$pid" || true
    done 2>/dev/null
    wait 2>/dev/null
    if [ "$status" = 0 ]; then rm -rf "$work"; else echo "The walk has failed. Data and logs are in $work." >&2; fi
}

say() { printf '\n# %s\n' "$*"; }

# Runs a command against these brokers, whichever cluster the user's environment selects.
quietly() { SPLASHDAM_PROFILE='' "$SPLASHDAM" "$@" --bootstrap "$bootstrap"; }

splashdam() {
    echo "\$ splashdam $*" >&2
    quietly "$@"
}

# Repeats a command until it succeeds, for at most three minutes.
await() {
    local deadline=$((SECONDS + 180))
    until "$@" >/dev/null 2>&1; do
        [ "$SECONDS" -lt "$deadline" ] || { echo "Timed out: $*" >&2 && exit 1; }
        sleep 0.5
    done
}

start_brokers() {
    local id membership
    for id in "$@"; do
        if [ "$id" -le 3 ]; then membership=--quorum=$quorum; else membership=--join=$bootstrap; fi
        : >"broker$id.out"
        # Automatic elections are off, so that the walks can show the leaders after a failure.
        "$SPLASHDAM" broker --node-id "$id" --data "data$id" --listen "$(address "$id")" "$membership" \
            --set auto.leader.rebalance.enable=false >>"broker$id.out" 2>>"broker$id.log" &
        pids[id]=$!
    done
    for id in "$@"; do
        await is_ready_or_gone "$id"
        grep ready "broker$id.out" || { tail -n 1 "broker$id.log" >&2 && exit 1; }
    done
    await quietly cluster
}

is_ready_or_gone() { grep ready "broker$1.out" || ! kill -0 "${pids[$1]}"; }

kill_brokers() {
    local id
    for id in "$@"; do
        echo "\$ kill -9 ${pids[id]}    # broker $id"
        { kill -9 "${pids[id]}" && wait "${pids[id]}"; } 2>/dev/null || true
        unset "pids[id]"
    done
    for id in "$@"; do await is_fenced "$id"; done
}

is_fenced() { [[ $(quietly cluster) == *"broker $1 is fenced"* ]]; }

# In a source tree, the first command builds Splashdam.
"$SPLASHDAM" --version

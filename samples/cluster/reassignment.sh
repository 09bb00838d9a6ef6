#!/usr/bin/env bash
# Moves all partitions from brokers 1-3 to brokers 4-7, while a producer and a consumer run.
source "$(dirname "$0")/brokers.sh"

count_until_stopped() {
    local number=0
    until [ -e stop ]; do
        number=$((number + 1))
        echo "$number" >>produced
        echo "key$number:$number"
        sleep 0.02
    done
}

has_consumed_all() { sort -n consumed | cmp - produced; }

say "Start three brokers, with 10 MB of old records, a producer, and a consumer in a group."
start_brokers 1 2 3
splashdam topics --create --topic archive --partitions 4 --replication-factor 3
splashdam topics --create --topic orders --partitions 8 --replication-factor 3 --config min.insync.replicas=2
seq -f '%01000g' 10000 | splashdam produce --topic archive
count_until_stopped | splashdam produce --topic orders -K : &
producer=$!
splashdam consume --topic orders --group readers --from-beginning >consumed &
await test -s consumed

say "Add four brokers, and plan the move of all topics, including the offsets of the group."
start_brokers 4 5 6 7
splashdam reassign --generate --broker-list 4,5,6,7 >plan.json
grep orders plan.json

say "Execute the plan with a throttle, and verify it."
splashdam reassign --execute --plan plan.json --throttle 1mb | tail -n 1
splashdam reassign --verify --plan plan.json
splashdam verify-replicas
splashdam cluster

say "Stop the producer, and compare."
touch stop
wait "$producer"
await has_consumed_all

say "All $(grep -c . produced) records were consumed exactly once."

#!/usr/bin/env bash
# Kills the leader of a replicated topic, and then reads all records.
source "$(dirname "$0")/brokers.sh"

say "Start three brokers, and write 1000 records to a topic with three replicas."
start_brokers 1 2 3
splashdam topics --create --topic orders --partitions 1 --replication-factor 3 --config min.insync.replicas=2
seq 1 1000 | splashdam produce --topic orders
splashdam topics --describe --topic orders

say "Kill the leader. One of the in-sync replicas takes over."
leader=$(quietly topics --describe --topic orders -o json | sed 's/.*"leader":\([0-9]*\).*/\1/')
kill_brokers "$leader"
splashdam topics --describe --topic orders
splashdam state-changes --topic orders --logs "data$leader"

say "Write 1000 more records, and read from the beginning."
seq 1001 2000 | splashdam produce --topic orders
splashdam consume --topic orders --from-beginning --max-messages 2000 --timeout-ms 60000 >consumed
seq 1 2000 | cmp - consumed

say "All 2000 records were read, in order."

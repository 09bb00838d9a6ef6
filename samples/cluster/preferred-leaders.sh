#!/usr/bin/env bash
# Lets the leaders of eight brokers pile up on a few, and repairs that with a preferred election.
source "$(dirname "$0")/brokers.sh"

say "Start eight brokers. Each leads two of 16 partitions."
start_brokers 1 2 3
start_brokers 4 5 6 7 8
splashdam topics --create --topic orders --partitions 16 --replication-factor 3
splashdam topics --describe --topic orders

say "Five brokers fail and return. They are in sync again, but others have taken over their partitions."
kill_brokers 4 5 6 7 8
start_brokers 4 5 6 7 8
splashdam cluster

say "Elect the first replica of each partition. By default, the controller does this every five minutes."
splashdam elect-leaders
quietly cluster | grep 'leaders +0%'

say "Each broker leads two partitions again."

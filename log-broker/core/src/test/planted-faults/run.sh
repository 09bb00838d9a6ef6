#!/bin/bash
# Plants one fault at a time in a copy of HEAD, and prints the first seed of the cluster simulation that finds it.
# Usage: run.sh [PREFIX]    for example: run.sh 05
set -eu
faults=$(cd "$(dirname "$0")" && pwd)
copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
git -C "$(git -C "$faults" rev-parse --show-toplevel)" archive HEAD | tar -x -C "$copy"
cd "$copy"

status=0
for fault in "$faults/${1:-}"*.patch; do
  git apply "$fault"
  case $(basename "$fault") in
    *overload*) test=OverloadSimulationTest ;;
    *) test=ClusterSimulationTest ;;
  esac
  mvn -B -pl log-broker/core -am test -Dfast -Psoak -Dtest=$test \
    -Dsimulation.seed=1 -Dsimulation.seeds=2000 > build.log 2>&1 || true
  printf '%s: ' "$(basename "$fault" .patch)"
  if ! grep -m 1 -o 'Seed [0-9]* failed.*' build.log; then
    echo "not found"
    tail -n 20 build.log
    status=1
  fi
  git apply --reverse "$fault"
done
exit $status

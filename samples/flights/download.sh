#!/bin/sh
# download.sh DIR [ROWS]: downloads real flights to DIR/flights.csv and DIR/airports.csv, in the format of the sample's files. ROWS limits
# the number of flights (default and maximum: 3,000,000). The data was published by the US Bureau of Transportation Statistics for January to
# June 2001, and comes from the npm package vega-datasets. Requires Node.js 26 or newer with npm; downloads 14 MB and writes 130 MB.
set -eu
[ $# -ge 1 ] && [ $# -le 2 ] || { echo "download.sh: expected a directory; example: download.sh real 1000000" >&2; exit 2; }
command -v npm >/dev/null || { echo "download.sh: npm was not found on the PATH; install Node, or use generate.sh" >&2; exit 1; }
mkdir -p "$1"
packages=$(mktemp -d)
trap 'rm -rf "$packages"' EXIT
npm install --silent --no-audit --no-fund --ignore-scripts --prefix "$packages" \
    vega-datasets@3.3.1 hyparquet@1.33.0 hyparquet-compressors@1.1.2
cp "$packages/node_modules/vega-datasets/data/airports.csv" "$1/airports.csv"
cat >"$packages/csv.mjs" <<'END'
import fs from 'node:fs'
import { asyncBufferFromFile, parquetReadObjects } from 'hyparquet'
import { compressors } from 'hyparquet-compressors'

const [to, rows] = [process.argv[2], Math.min(3000000, Number(process.argv[3]))]
const file = await asyncBufferFromFile(new URL('node_modules/vega-datasets/data/flights-3m.parquet', import.meta.url).pathname)
const out = fs.openSync(to, 'w')
fs.writeSync(out, 'id,date,delay,distance,origin,destination\n')
for (let at = 0; at < rows; at += 100000) {
  const some = await parquetReadObjects({ file, compressors, rowStart: at, rowEnd: Math.min(rows, at + 100000) })
  fs.writeSync(out, some.map((row, i) => [at + i + 1, row.date.toISOString().slice(0, 19).replace('T', ' '),
    row.delay, row.distance, row.origin, row.destination].join() + '\n').join(''))
}
END
node "$packages/csv.mjs" "$1/flights.csv" "${2:-3000000}"
echo "$1: $(($(wc -l <"$1/flights.csv") - 1)) flights, $(($(wc -l <"$1/airports.csv") - 1)) airports" >&2

#!/bin/sh
# Exports the table of table.sql into the working directory, with the default settings of each program.
# The variables PGHOST, PGPORT, PGUSER and PGDATABASE name a server of PostgreSQL.
set -eu
table=$(dirname "$0")/table.sql

# PostgreSQL and DuckDB write times with the offset of the session.
export TZ=Asia/Kolkata PGTZ=Asia/Kolkata PGCLIENTENCODING=UTF8

psql -Xq -v ON_ERROR_STOP=1 -f "$table" -c '\copy items to psql-copy.csv csv header'
psql -Xq --csv -c 'SELECT * FROM items' >psql.csv
psql -Xq -c 'DROP TABLE items'

# SQLite has no NaN, and would keep the infinities as texts.
sqlite3 items.db <"$table"
sqlite3 items.db "UPDATE items SET ratio = CASE ratio
    WHEN 'Infinity' THEN 9e999 WHEN '-Infinity' THEN -9e999 WHEN 'NaN' THEN NULL ELSE ratio END"
sqlite3 -csv -header items.db 'SELECT * FROM items' >sqlite.csv
sqlite3 -json items.db 'SELECT * FROM items' >sqlite.json
rm items.db

python3 - "$table" <<'PYTHON'
import sys

import duckdb

with open(sys.argv[1], encoding="utf-8") as table:
    duckdb.execute(table.read())
duckdb.execute("COPY items TO 'duckdb.csv'")
duckdb.execute("COPY items TO 'duckdb.json'")

# As pandas.read_sql does, this keeps integers with nulls as floats.
frame = duckdb.execute("SELECT * FROM items").df()
frame.astype({"stock_count": "float64"}).to_csv("pandas.csv")
PYTHON

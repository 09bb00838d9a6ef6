package io.splashdam.connect.jdbc;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The built-in column types of PostgreSQL, and one of each kind that users define, with extreme values. */
public final class PostgresTypes {
    /** Creates the types that are not built in. */
    public static final String DEFINITIONS = "CREATE TYPE mood AS ENUM ('sad', 'so so', '');"
            + " CREATE DOMAIN positive AS INT CHECK (VALUE > 0); CREATE TYPE pair AS (a INT, b TEXT)";

    private PostgresTypes() {}

    /** Returns SQL expressions by the definition of their column. */
    public static Map<String, List<String>> values() {
        Map<String, List<String>> values = new LinkedHashMap<>();
        roundTrip().types.forEach(type -> values.put(type.definition(), type.values()));
        return values;
    }

    static RoundTrip roundTrip() {
        return new RoundTrip()
                .type("SMALLINT", "-32768", "32767")
                .type("INT", "-2147483648", "0")
                .type("BIGINT", "-9223372036854775808", "9223372036854775807")
                .type("NUMERIC", "'NaN'", "'Infinity'", "'-Infinity'", "1.10", "1e300", "1.5e-300", "0.00")
                .type("NUMERIC(38, 10)", "1234567890123456789012345678.0123456789", "'NaN'")
                .type("REAL", "'NaN'", "'-Infinity'", "1.1", "3.4028235e38", "1e-45", "'-0'")
                .type("FLOAT8", "'NaN'", "'Infinity'", "0.1::float8 + 0.2", "5e-324", "1.7976931348623157e308", "'-0'")
                .type("MONEY", "999.99", "1000", "-92233720368547758.08", "0")
                .type("BOOLEAN", "true", "false")
                .type("CHAR(5)", "'ab'", "''", "'  x'")
                .type("\"char\"", "'x'", "''")
                .type("VARCHAR(9)", "'a b '", "''", "'NULL'", "'true'")
                .type("TEXT", "''", "E'a\\n\\t\\\\\"''\\u2028'", "'\\x41'", "'12'", "'{\"a\":1}'", "'😀 é'")
                .type("NAME", "'n'")
                .type("BYTEA", "''", "'\\x00ff'", "'text'", "decode(repeat('00ff', 3000), 'hex')")
                .type("BIT(1)", "'1'", "'0'")
                .type("BIT(8)", "'10100000'", "'00000000'")
                .type("BIT VARYING", "''", "'101'")
                .type(
                        "DATE",
                        "'1500-02-28'",
                        "'0044-03-15 BC'",
                        "'infinity'",
                        "'-infinity'",
                        "'1582-10-10'",
                        "'12000-01-01'")
                .type("TIME", "'24:00'", "'10:11:12.123456'")
                .type("TIME WITH TIME ZONE", "'10:11:12.5+02'", "'00:00-15:59:59'", "'24:00+00'")
                .type(
                        "TIMESTAMP",
                        "'1500-01-01 10:00:00.123456'",
                        "'0044-03-15 10:00 BC'",
                        "'infinity'",
                        "'-infinity'",
                        // Does not exist in most of Europe because of daylight saving time.
                        "'2026-03-29 02:30'",
                        // Does not exist in New York.
                        "'2026-03-08 02:30'",
                        "'12000-01-01'")
                .type("TIMESTAMP(0)", "'2026-01-01 23:59:59'")
                .type(
                        "TIMESTAMP WITH TIME ZONE",
                        "'1500-01-01 10:00:00.1+00'",
                        "'0044-03-15 10:00+00 BC'",
                        "'infinity'",
                        "'2026-10-25 00:30+00'",
                        // In the hour that occurs twice in New York.
                        "'2026-11-01 05:30+00'",
                        "'2026-11-01 06:30+00'",
                        "'1850-01-01 00:00+00'")
                .type("INTERVAL", "'1 year -2 mons 3 days -04:05:06.000007'", "'-1 day'", "'0'", "'178000000 years'")
                .type("UUID", "'c0ffee00-0000-0000-0000-000000000000'")
                .type("JSON", "'{\"a\": 1.10, \"a\":[null]}'", "'null'", "'\"text\"'", "'  1e400'")
                .type("JSONB", "'{\"a\": 1.10}'", "'null'", "'\"text\"'", "'[]'")
                .type("JSONPATH", "'$.a'")
                .type("XML", "'<a b=\"1\">é</a>'", "'text'")
                .type("INT[]", "'{1,NULL,3}'", "'{}'")
                .type("INT[][]", "'{{1,2},{3,4}}'", "'[0:1]={1,2}'")
                .type("TEXT[]", "ARRAY['a,b', NULL, 'NULL', '', '\"', '\\']", "'{}'")
                .type("TIMESTAMPTZ[]", "ARRAY['2026-01-01 00:00+00'::timestamptz]")
                .type("BYTEA[]", "ARRAY['\\x00ff'::bytea]")
                .type("pair[]", "ARRAY[ROW(1, 'x,\"y')::pair, NULL]")
                .type("INT4RANGE", "'[1,5)'", "'empty'", "'(,)'")
                .type("TSTZRANGE", "'[2026-01-01 00:00+00,infinity)'")
                .type("INT4MULTIRANGE", "'{[1,5),[7,9)}'", "'{}'")
                .type("mood", "'sad'", "'so so'", "''")
                .type("positive", "5")
                .type("pair", "ROW(1, 'a,\"b')", "ROW(NULL, '')", "ROW(NULL, NULL)")
                .type("INET", "'10.0.0.1/8'", "'::1'")
                .type("CIDR", "'10.0.0.0/8'")
                .type("MACADDR", "'08:00:2b:01:02:03'")
                .type("MACADDR8", "'08:00:2b:01:02:03:04:05'")
                .type("POINT", "'(1.1,-2)'", "'(NaN,Infinity)'")
                .type("LINE", "'{1,2,3}'")
                .type("LSEG", "'[(1,2),(3,4)]'")
                .type("BOX", "'((1,2),(3,4))'")
                .type("PATH", "'((1,2),(3,4))'", "'[(1,2),(3,4)]'")
                .type("POLYGON", "'((1,2),(3,4),(0,0))'")
                .type("CIRCLE", "'<(1,2),3>'")
                .type("TSVECTOR", "'a:1A fat:2 ''b c'':3'", "''")
                .type("TSQUERY", "'a & !b'")
                .type("OID", "26", "4294967295")
                .type("REGCLASS", "'pg_class'")
                .type("PG_LSN", "'16/B374D848'")
                .type("XID8", "'5'")
                .type("NUMERIC[]", "'{1.10,NULL}'")
                .type("BOOLEAN[]", "'{t,f}'")
                .type("FLOAT8[]", "'{1.5,NaN}'")
                .type("UUID[]", "'{c0ffee00-0000-0000-0000-000000000000}'")
                .type("DATE[]", "'{2026-01-01,infinity}'")
                .type("JSONB[]", "ARRAY['{\"a\": [1]}'::jsonb, '[1]', '\"b\"']")
                .type("INTERVAL[]", "'{1 day}'")
                .type("INTERVAL(3)", "'01:30:00'", "'-0.5 sec'")
                .type("TIME(3)", "'00:00:01.234'", "'24:00'")
                .type("TIMESTAMP(3)", "'2026-01-01 10:00'", "'infinity'", "'-infinity'")
                .type("BIT(70)", "'1' || repeat('0', 68)::bit(68) || '1'")
                .type("INT8RANGE", "'[1,9223372036854775807)'")
                .type("NUMRANGE", "'[1.10,2)'")
                .type("DATERANGE", "'[2026-01-01,2027-01-01)'")
                .type("TSRANGE", "'[2026-01-01,)'")
                .type("TID", "'(1,2)'")
                .type("PG_SNAPSHOT", "'10:20:10,14'");
    }
}

package io.splashdam.perf.compare.features;

import java.util.List;

/** Lists the sources, sinks and HTTP endpoints. Each baseline also forces what it has written to the disk. */
final class ConnectorFeatures {
    private static final String LOOP = "a loop with Jackson";
    private static final String DUCKDB = "DuckDB with one thread";
    private static final String JDBC = "plain JDBC";
    private static final String SERVER = "the JDK's server";

    static final List<Feature> ALL = List.of(
            new Feature("source-csv", "CSV source", LOOP, 400_000, FileSources::csv),
            new Feature("source-quoted", "CSV source, quotes and accents", LOOP, 400_000, FileSources::quotedCsv),
            new Feature("source-json", "JSON source", LOOP, 400_000, FileSources::json),
            new Feature("source-parquet", "Parquet source", DUCKDB, 300_000, FileSources::parquet),
            new Feature("source-jdbc", "JDBC source, SQLite", JDBC, 100_000, JdbcCases::source),
            new Feature("sink-csv", "CSV sink", LOOP, 300_000, FileSinks::csv),
            new Feature("sink-json", "JSON sink", LOOP, 400_000, FileSinks::json),
            new Feature("sink-parquet", "Parquet sink", DUCKDB, 300_000, FileSinks::parquet),
            new Feature("sink-jdbc", "JDBC sink, SQLite", JDBC, 100_000, JdbcCases::sink),
            new Feature("http-webhook", "Webhooks of one sender", SERVER, 3_000, WebhookTrial::new),
            new Feature("http-query", "Queries over HTTP", SERVER, 10_000, QueryTrial::new));

    private ConnectorFeatures() {}
}

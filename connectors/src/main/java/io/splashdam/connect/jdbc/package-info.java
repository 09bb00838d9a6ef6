/**
 * Contains the connectors for tables of databases. {@link io.splashdam.connect.jdbc.JdbcSource} reads new rows,
 * {@link io.splashdam.connect.jdbc.JdbcTableSource} compares whole tables, and {@link io.splashdam.connect.jdbc.JdbcSink} writes rows.
 * The application provides the JDBC drivers. All classes are immutable.
 */
@NullMarked
package io.splashdam.connect.jdbc;

import org.jspecify.annotations.NullMarked;

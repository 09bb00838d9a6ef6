/** Joins two tables of PostgreSQL, between Debezium and a sink. samples/postgres has the pipeline. */
@NullMarked
package io.splashdam.samples.postgres;

import org.jspecify.annotations.NullMarked;

/** Joins two tables of PostgreSQL, between two plugins of Kafka Connect. samples/postgres has the pipeline. */
@NullMarked
package io.splashdam.samples.postgres;

import org.jspecify.annotations.NullMarked;

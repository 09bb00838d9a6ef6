/** Tests the migration from Kafka Streams that docs/start/from-kafka-streams.md describes. */
package io.splashdam.tests.streams.migration;

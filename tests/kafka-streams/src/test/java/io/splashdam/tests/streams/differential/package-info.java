/**
 * Compares Splashdam with Kafka Streams, which serves as the test oracle: both run the same topologies with the same
 * random input, and must produce the same output.
 *
 * <pre> Case ─┬─► Theirs (TopologyTestDriver of Kafka Streams, no cache) ─┐ └─► Ours   (TopologyTestDriver of
 * Splashdam, no cache) ─────┴─► Oracle compares descriptions, records, times, headers ┌─► PartitionedKafkaStreamsRun
 * (one Kafka Streams driver per partition, connected by repartitioning) ──┐ the same with Case ─┴─►
 * PartitionedSplashdamRun   (exchange=local and topic, tasks run in random order) ─────────────────┴─► three partitions
 * Inputs ─ seed ─► records: few keys, nulls, late records, headers
 * </pre>
 *
 * <p>To test a new operator, add a case to the test class of its family.
 */
package io.splashdam.tests.streams.differential;

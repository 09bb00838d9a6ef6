/**
 * Compares whole pipelines with Flink or with Kafka Streams: from CSV files to a table or to files, each run in a new JVM
 * (docs/internals/design/benchmarks.md).
 *
 * <pre>
 *   PipelineJob ─► input files ─► Splashdam, Flink on the heap, Flink with RocksDB ─► results ─► PipelineJob
 *        └───────► expected results                 (one ProgramRun each, in turns)
 * </pre>
 *
 * <p>{@code KafkaComparison} runs two of the jobs on a broker of Apache Kafka instead, beside twins for Kafka Streams.
 *
 * <p>The command's thread owns everything.
 */
@NullMarked
package io.splashdam.perf.compare.pipeline;

import org.jspecify.annotations.NullMarked;

package io.splashdam.perf.compare.broker;

import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.kafka.KafkaLatencyLoad;
import io.splashdam.perf.kafka.KafkaProduceLoad;
import io.splashdam.perf.kafka.KafkaTopic;
import io.splashdam.perf.kafka.KafkaTransactionsLoad;
import io.splashdam.perf.kafka.ProducerSettings;
import io.splashdam.perf.load.Load;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.load.RecordValues;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Describes the client of a {@link WriteWorkload}. Both sides get the same records.
 *
 * @param settings for people
 * @param metrics the figures that are meaningful for this client
 * @param isTransactional true if the load counts transactions with one record for each partition
 */
record Writer(String settings, int recordBytes, List<Metric> metrics, boolean isTransactional, Factory factory) {
    static final ProducerSettings BATCHING = new ProducerSettings("all", "none", 65_536, 5);

    private static final ProducerSettings IMMEDIATE = new ProducerSettings("all", "none", 65_536, 0);
    private static final long SEED = 1;
    private static final int FOUNDING_RECORD_BYTES = 200;

    /** At full load, a latency shows only how long the client's buffer is. */
    private static final List<Metric> THROUGHPUT = List.of(Metric.RATE, Metric.BROKER_CPU);

    private static final List<Metric> LATENCY = List.of(Metric.P50, Metric.P90, Metric.P99, Metric.P999);

    /** Connects a load to a topic. */
    interface Factory {
        Load open(KafkaTopic topic) throws LoadFailure;
    }

    Load open(KafkaTopic topic) throws LoadFailure {
        return factory.open(topic);
    }

    /** Returns one producer that sends batches as fast as it can. */
    static Writer producer(int recordBytes) {
        return producer(recordBytes, BATCHING);
    }

    /** Returns one producer that sends this number of records of 200 B in each request, as fast as it can. */
    static Writer producerOfRequests(int records) {
        var settings = new ProducerSettings("1", "none", 0, 0);
        return producer(
                FOUNDING_RECORD_BYTES, settings.withRecordsPerBatch(records, null, new byte[FOUNDING_RECORD_BYTES]));
    }

    private static Writer producer(int recordBytes, ProducerSettings settings) {
        return new Writer(
                describe(recordBytes, settings),
                recordBytes,
                THROUGHPUT,
                false,
                topic -> new KafkaProduceLoad(topic, settings, recordBytes, new SplittableRandom(SEED)));
    }

    /** Returns a producer and a consumer that measure the latency from end to end. */
    static Writer endToEnd(int recordBytes, boolean isOneInFlight) {
        return new Writer(
                "producer to consumer, " + describe(recordBytes, IMMEDIATE),
                recordBytes,
                LATENCY,
                false,
                topic ->
                        new KafkaLatencyLoad(topic, IMMEDIATE, recordBytes, isOneInFlight, new SplittableRandom(SEED)));
    }

    /** Returns producers that commit transactions as fast as they can. */
    static Writer transactions(int recordBytes, int producers) {
        return new Writer(
                producers + " producers, one record for each partition, no pause between transactions (so a retry"
                        + " backoff may limit the rate), " + describe(recordBytes, IMMEDIATE),
                recordBytes,
                List.of(Metric.RATE, Metric.BROKER_CPU, Metric.P50, Metric.P99),
                true,
                topic -> new KafkaTransactionsLoad(
                        topic, IMMEDIATE, producers, new RecordValues(recordBytes, new SplittableRandom(SEED))));
    }

    static String describe(int recordBytes, ProducerSettings settings) {
        return recordBytes + " B, acks=" + settings.acks() + ", batch.size=" + settings.batchBytes() + ", linger.ms="
                + settings.lingerMs();
    }
}

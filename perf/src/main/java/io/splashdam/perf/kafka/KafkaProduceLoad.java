package io.splashdam.perf.kafka;

import io.splashdam.perf.load.Load;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.load.LoadPlan;
import io.splashdam.perf.load.RecordContents;
import io.splashdam.perf.load.Schedule;
import io.splashdam.shell.measure.Meter;
import java.util.concurrent.Semaphore;
import java.util.random.RandomGenerator;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Sends records. The latency of each counts from when it was due until it is acknowledged. This also holds in a
 * transaction, where a commit delays only the records that become due while it lasts.
 */
public final class KafkaProduceLoad implements Load {
    private final KafkaTopic topic;
    private final RecordContents contents;
    private final ProducerPlan plan;
    private final Producers producers;

    /** Null unless the broker sends no acknowledgements. */
    private final @Nullable EndOffsets endOffsets;

    /** Creates a load with one producer and records without keys, and connects the producer. */
    public KafkaProduceLoad(KafkaTopic topic, ProducerSettings settings, int recordBytes, RandomGenerator random) {
        this(
                topic,
                settings,
                RecordContents.ofSize(recordBytes, random),
                ProducerPlan.SINGLE,
                Producers.connect(topic, settings, 1));
    }

    private KafkaProduceLoad(
            KafkaTopic topic,
            ProducerSettings settings,
            RecordContents contents,
            ProducerPlan plan,
            Producers producers) {
        this.topic = topic;
        this.contents = contents;
        this.plan = plan;
        this.producers = producers;
        this.endOffsets = settings.acks().equals("0") ? new EndOffsets(topic) : null;
    }

    /** Creates a load and connects its producers. */
    public static KafkaProduceLoad of(
            KafkaTopic topic, ProducerSettings settings, RecordContents contents, ProducerPlan plan)
            throws LoadFailure {
        Producers producers = plan.transactionMs() > 0
                ? Producers.transactional(topic, settings, plan.count())
                : Producers.connect(topic, settings, plan.count());
        return new KafkaProduceLoad(topic, settings, contents, plan, producers);
    }

    @Override
    public String name() {
        return "produce-bootstrap";
    }

    @Override
    public String durability() {
        return topic.durability();
    }

    @Override
    public long requests() {
        return producers.requests();
    }

    @Override
    public void run(LoadPlan loadPlan, Meter meter) {
        long before = endOffsets == null ? 0 : endOffsets.sum();
        try {
            Schedule.run(
                    loadPlan, meter, producers.all().stream().map(Sender::new).toList());
            if (endOffsets != null && !meter.hasFailed()) {
                endOffsets.await(before + meter.records());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (LoadFailure e) {
            meter.onFailed(e);
        }
    }

    /** Sends the records of one producer in one run. */
    private final class Sender implements Schedule.Producer {
        private final Producer<byte[], byte[]> producer;
        private final @Nullable Semaphore inFlight = plan.maxInFlight() == 0 ? null : new Semaphore(plan.maxInFlight());

        Sender(Producer<byte[], byte[]> producer) {
            this.producer = producer;
        }

        @Override
        public void sendAll(Schedule schedule) throws InterruptedException {
            while (awaitNext(schedule)) {
                if (plan.transactionMs() > 0) {
                    sendTransaction(schedule);
                } else {
                    send(schedule);
                }
            }
            producer.flush();
        }

        private boolean awaitNext(Schedule schedule) throws InterruptedException {
            if (inFlight != null) {
                inFlight.acquire();
            }
            if (schedule.awaitNext()) {
                return true;
            }
            release();
            return false;
        }

        private void sendTransaction(Schedule schedule) throws InterruptedException {
            long endNs = System.nanoTime() + plan.transactionMs() * 1_000_000L;
            producer.beginTransaction();
            do {
                send(schedule);
            } while (Math.max(System.nanoTime(), schedule.nextDueNs()) < endNs && awaitNext(schedule));
            Producers.commit(producer);
        }

        private void send(Schedule schedule) {
            Meter meter = schedule.meter();
            long dueNs = schedule.dueNs();
            byte[] value = contents.values().value(schedule.index());
            var record = new ProducerRecord<>(topic.name(), contents.keys().key(schedule.index()), value);
            producer.send(record, (metadata, failure) -> {
                if (failure == null) {
                    meter.onCompleted(1, value.length, System.nanoTime() - dueNs);
                } else {
                    meter.onFailed(failure);
                }
                release();
            });
        }

        private void release() {
            if (inFlight != null) {
                inFlight.release();
            }
        }
    }

    @Override
    public void close() {
        producers.close();
        if (endOffsets != null) {
            endOffsets.close();
        }
    }
}

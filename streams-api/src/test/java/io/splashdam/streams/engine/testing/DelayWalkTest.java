package io.splashdam.streams.engine.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.StateBackend;
import io.splashdam.state.memory.MemoryBackend;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.delay.Attempts;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.plan.TaskPlan;
import io.splashdam.streams.engine.runtime.TaskEngine;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Held;
import io.splashdam.streams.kstream.Produced;
import io.splashdam.streams.kstream.Retry;
import io.splashdam.streams.processor.TaskId;
import io.splashdam.streams.processor.api.ContextualProcessor;
import io.splashdam.streams.processor.api.Record;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

/** Records that wait for another attempt, and then for their time, in a task that commits and crashes at any time: each goes on once. */
class DelayWalkTest {
    private static final int SEEDS = 40;
    private static final int PARTITIONS = 2;
    private static final int RECORDS = 100;
    private static final Serde<String> STRING = Serdes.String();

    private long nowMs;

    /** Values are {@code ATTEMPTS:NUMBER}: how many it takes. */
    private static final class Worker extends ContextualProcessor<String, String, String, String> {
        @Override
        public void process(Record<String, String> record) {
            Header attempt = record.headers().lastHeader(Attempts.ATTEMPT);
            int count = attempt == null ? 1 : Integer.parseInt(new String(attempt.value(), StandardCharsets.UTF_8));
            if (count < record.value().charAt(0) - '0') {
                throw new IllegalStateException("not yet");
            }
            context().forward(record);
        }
    }

    private static Topology topology() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(STRING, STRING))
                .retry(
                        Retry.after(Duration.ofMillis(5), Duration.ofMillis(20)).withDeadLetters("dead"),
                        Held.as("work"))
                .process(Worker::new)
                .delay(Duration.ofMillis(30), Held.with(STRING, STRING).withName("later"))
                .to("out", Produced.with(STRING, STRING));
        return builder.build();
    }

    /** Repeat one: {@code mvn -pl streams-api -am test -Dtest=DelayWalkTest}; the seed is in the message. */
    @Test
    void eachGoesOnOnce() {
        for (long seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            MemoryLog log = new MemoryLog(PARTITIONS);
            List<String> out = new ArrayList<>();
            List<String> dead = new ArrayList<>();
            nowMs = 1_000;
            for (int i = 0; i < RECORDS; i++) {
                String value = 1 + random.nextInt(5) + ":" + i;
                (value.charAt(0) <= '3' ? out : dead).add(value);
                log.records(new TopicPartition("in", i % PARTITIONS))
                        .add(new StoredRecord(
                                nowMs + random.nextInt(200),
                                ("k" + i).getBytes(StandardCharsets.UTF_8),
                                value.getBytes(StandardCharsets.UTF_8),
                                List.of()));
            }
            Map<TaskId, StateBackend> kept = new HashMap<>();
            int crashes = 0;
            while (!run(log, kept, random)) {
                crashes++;
                if (random.nextInt(4) == 0) {
                    kept.clear(); // the disk is gone too
                }
            }
            String run = "seed " + seed + ", " + crashes + " crashes";
            assertThat(values(log, "out")).as(run).containsExactlyInAnyOrderElementsOf(out);
            assertThat(values(log, "dead")).as(run).containsExactlyInAnyOrderElementsOf(dead);
        }
    }

    /** Runs until everything has gone on and is committed (true) or a crash (false). */
    private boolean run(MemoryLog log, Map<TaskId, StateBackend> kept, Random random) {
        ProcessorTopology topology = topology().unwrap(ProcessorTopology.class);
        TaskPlan taskPlan = TaskPlan.of(topology, log::partitionCount);
        EngineConfig config = new EngineConfig("app", new DefaultSerdes(null, null), OffsetReset.EARLIEST, 0, 1 << 20);
        TaskEngine engine = new TaskEngine(
                topology,
                taskPlan,
                config,
                log,
                (task, stores) -> kept.computeIfAbsent(task, any -> new MemoryBackend(stores.size())));
        engine.punctuate(nowMs);
        Map<TopicPartition, Long> offsets =
                new HashMap<>(engine.start(taskPlan.groups().get(0)));
        SourceBatch batch = new SourceBatch();
        while (values(log, "out").size() + values(log, "dead").size() < RECORDS) {
            nowMs += random.nextInt(10);
            engine.punctuate(nowMs);
            TopicPartition partition = new TopicPartition("in", random.nextInt(PARTITIONS));
            long from = offsets.get(partition);
            long to = Math.min(log.records(partition).size(), from + random.nextInt(8));
            if (to > from) {
                var rows = batch.begin(partition, from);
                for (long offset = from; offset < to; offset++) {
                    log.records(partition).get((int) offset).addTo(rows, (int) (offset - from));
                }
                batch.end(to, 0);
                engine.process(batch);
                offsets.put(partition, to);
            }
            if (random.nextInt(4) == 0) {
                engine.commit();
            }
            if (random.nextInt(15) == 0) {
                engine.writeStores();
            }
            if (random.nextInt(30) == 0) {
                engine.close();
                return false;
            }
        }
        engine.close();
        return true;
    }

    private static List<String> values(MemoryLog log, String topic) {
        List<String> values = new ArrayList<>();
        for (int p = 0; p < PARTITIONS; p++) {
            for (StoredRecord record : log.records(new TopicPartition(topic, p))) {
                values.add(new String(record.value(), StandardCharsets.UTF_8));
            }
        }
        return values;
    }
}

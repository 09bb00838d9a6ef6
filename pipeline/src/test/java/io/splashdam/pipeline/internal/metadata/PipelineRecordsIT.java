package io.splashdam.pipeline.internal.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PipelineRecordsIT {
    private static final RecordType<Note> NOTE = RecordType.of("note", Note.class);
    private static final RecordType<Note> POSITION =
            RecordType.of("position", Note.class).inProgressPartition();

    private final Splashdam broker = Splashdam.inMemory();
    private final LogClient log = KafkaCluster.at(broker.listen(0), Map.of());
    private final PipelineRecords records = new PipelineRecords(log, "shop");

    record Note(String text) {}

    @AfterEach
    void close() {
        log.close();
        broker.close();
    }

    @Test
    void readingCreatesNoTopic() {
        assertThat(records.read().all(NOTE)).isEmpty();
        records.delete(NOTE, "a");

        assertThat(log.topics()).isEmpty();
    }

    @Test
    void keysNameTheirTypes() {
        records.read()
                .put(NOTE, "a", new Note("first"))
                .put(NOTE, "b", new Note("second"))
                .put(RecordType.of("notes", Note.class), "a", new Note("other"))
                .write();
        records.delete(NOTE, "b");

        assertThat(records.read().all(NOTE)).isEqualTo(Map.of("a", new Note("first")));
        assertThat(CompactedTopic.read(log, "shop-splashdam-records", 1))
                .isEqualTo(Map.of("@format", "4", "note/a", "{\"text\":\"first\"}", "notes/a", "{\"text\":\"other\"}"));
    }

    @Test
    void changeWithoutEffectIsNotWritten() {
        records.put(NOTE, "a", new Note("first"));
        long version = records.version(NOTE);

        records.read().put(NOTE, "a", new Note("first")).delete(NOTE, "b").write();

        assertThat(records.version(NOTE)).isEqualTo(version);
    }

    @Test
    void forgottenRecordsAreWrittenButNotKept() {
        records.read()
                .put(NOTE, "a", new Note("first"))
                .put(NOTE, "b", new Note("second"))
                .write();
        Metadata metadata = records.read();

        metadata.forget(NOTE);
        metadata.overwrite(NOTE, "a", null);
        metadata.overwrite(NOTE, "c", new Note("third"));
        metadata.write();

        assertThat(metadata.all(NOTE)).isEmpty();
        assertThat(records.read().all(NOTE)).containsOnlyKeys("b", "c");
    }

    @Test
    void transactionsOfSourcesNeitherHideOtherRecordsNorChangeTheirVersion() {
        records.create();
        try (OutputTransaction source = log.transaction("shop", "source-in", ProcessingGuarantee.EXACTLY_ONCE)) {
            source.open();
            records.read().put(POSITION, "in", new Note("7")).write(source);
            await().until(() -> Broker.of(broker).client().highWatermark(records.topic(), POSITION.partition()) > 0);

            records.put(NOTE, "skip", new Note("allowed"));
            assertThat(new PipelineRecords(log, "shop").get(NOTE, "skip")).contains(new Note("allowed"));
            assertThat(records.get(POSITION, "in")).isEmpty();

            long version = records.version(NOTE);
            source.commit();
            assertThat(records.awaitProgress(() -> true)).isTrue();
            assertThat(records.get(POSITION, "in")).contains(new Note("7"));
            assertThat(records.version(NOTE)).isEqualTo(version);
        }
    }

    @Test
    void topicWithOnePartitionIsRefused() {
        log.createTopicIfAbsent(records.topic(), 1, Map.of());

        assertThatThrownBy(() -> records.get(NOTE, "a")).hasMessageContainingAll("shop-splashdam-records", "needs 2");
    }
}

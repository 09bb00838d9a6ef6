package io.splashdam.streams.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.Broker;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.errors.RecordDeserializationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

class TopicReaderIT extends OwnLogFixture {
    @Test
    void aMisspelledTopicIsAnError() {
        assertThatThrownBy(() -> TopicReader.latest(splashdam, "tt", TEXT, TEXT))
                .isInstanceOf(UnknownTopicOrPartitionException.class)
                .hasMessageContaining("tt");
    }

    @Test
    void anInterruptDoesNotCloseTheFilesOfTheBroker() {
        writer.write("k", "v", 1);
        writer.flush();

        Thread.currentThread().interrupt();
        TopicReader.latest(splashdam, "t", TEXT, TEXT);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(TopicReader.latest(splashdam, "t", TEXT, TEXT)).containsKey("k");
    }

    @Test
    void readingBeginsAtTheLogStartOffset() {
        var overtaken = reader();
        write("deleted", "kept");

        Broker.of(splashdam).client().deleteRecordsBefore("t", 0, 1).join();

        assertThat(TopicReader.latest(splashdam, "t", TEXT, TEXT)).isEqualTo(Map.of("kept", "kept"));
        assertThat(values(overtaken.poll(LIMIT))).containsExactly("kept");
        assertThat(overtaken.missed()).isEqualTo(1);
    }

    @Test
    void recordsAreWholeExceptForTheHeaderOfTheEngine() {
        splashdam.client().growTopic("t", 3);
        var sent = new ProducerRecord<String, String>("t", 2, 7L, "k", null);
        sent.headers().add("trace", new byte[] {1}).add("trace", null);
        sent.headers().add("splashdam.position", new byte[1]);
        writer.write(sent);
        sent.headers().remove("splashdam.position");

        var read = reader().poll(LIMIT).get(0);

        assertThat(new ProducerRecord<>(
                        read.topic(), read.partition(), read.timestamp(), read.key(), read.value(), read.headers()))
                .isEqualTo(sent);
    }

    @Test
    void aReaderStartsAtAnOffsetATimeOrTheEnd() {
        write("a", "b", "c");
        var reader = reader();

        reader.seek(0, 2);
        assertThat(values(toEnd(reader))).containsExactly("c");
        reader.seek(Instant.ofEpochMilli(1));
        assertThat(values(toEnd(reader))).containsExactly("b", "c");
        write("skipped");
        reader.seekToEnd();
        assertThat(reader.poll(Duration.ofMillis(5))).isEmpty();
        assertThatThrownBy(() -> reader.seek(0, 5)).isInstanceOf(OffsetOutOfRangeException.class);
        assertThatThrownBy(() -> reader.seek(1, 0)).isInstanceOf(UnknownTopicOrPartitionException.class);
    }

    @Test
    void committedPositionsSurviveARestartAndArePermanent() {
        try (var reader = reader()) {
            write("committed");
            toEnd(reader);
            reader.commit();
            write("only read");
            toEnd(reader);
        }

        close();
        open();

        assertThat(values(toEnd(reader()))).containsExactly("only read");
        int shards = Broker.of(splashdam).config().group().offsetsTopicPartitions();
        assertThat(Broker.of(splashdam)
                        .groups()
                        .admin()
                        .lowestPermanentOffset(
                                IntStream.range(0, shards).boxed().toList(), "t", 0))
                .succeedsWithin(LIMIT)
                .isEqualTo(1L);
    }

    @Test
    void aWaitingReaderFollowsNewPartitionsUntilTheBrokerIsClosed() {
        var reader = reader();
        var next = CompletableFuture.supplyAsync(() -> reader.poll(LIMIT));
        splashdam.client().growTopic("t", 2);
        writer.write(new ProducerRecord<>("t", 1, "k", "new"));
        assertThat(values(next.join())).containsExactly("new");

        var last = CompletableFuture.supplyAsync(() -> reader.poll(LIMIT));
        splashdam.close();
        assertThatThrownBy(last::join).hasCauseInstanceOf(IllegalStateException.class);
    }

    @Test
    void anInterruptOrTheDeletionOfTheTopicEndsAPoll() {
        var reader = reader();
        Thread.currentThread().interrupt();
        assertThatThrownBy(() -> reader.poll(LIMIT)).isInstanceOf(InterruptException.class);
        assertThat(Thread.interrupted()).isTrue();

        splashdam.client().deleteTopic("t");
        splashdam.client().createTopic("t", 1, Map.of());
        assertThatThrownBy(() -> reader.poll(LIMIT)).isInstanceOf(UnknownTopicOrPartitionException.class);
    }

    @Test
    void onlyCommittedRecordsOfCompressedTransactionsAreRead() {
        var reader = reader();
        try (var producer = producer(Map.of("transactional.id", "tx", "compression.type", "gzip"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("t", "aborted"));
            producer.flush();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("t", "committed"));
            producer.flush();
            write("behind");
            assertThat(toEnd(reader)).isEmpty();

            producer.commitTransaction();
        }
        assertThat(values(reader.poll(LIMIT))).containsExactly("committed", "behind");
    }

    @Test
    void anUnreadableRecordStopsTheReaderUntilItIsSkipped() {
        write("four", "no integer", "also");
        var reader = TopicReader.of(splashdam, "t", TEXT, Serdes.Integer());

        assertThat(reader.poll(LIMIT)).extracting(ConsumerRecord::key).containsExactly("four");
        assertThatThrownBy(() -> reader.poll(LIMIT)).hasMessageContaining("offset 1 of t-0");
        assertThatThrownBy(() -> reader.poll(LIMIT))
                .isInstanceOfSatisfying(
                        RecordDeserializationException.class,
                        e -> reader.seek(e.topicPartition().partition(), e.offset() + 1));
        assertThat(reader.poll(LIMIT)).extracting(ConsumerRecord::key).containsExactly("also");
    }

    private TopicReader<String, String> reader() {
        return TopicReader.of(splashdam, "t", TEXT, TEXT, "group");
    }

    /** Writes one batch, with the timestamps 0, 1, and so on. */
    private void write(String... values) {
        TopicWriter.writeAtomically(IntStream.range(0, values.length)
                .mapToObj(i -> writer.prepare(new ProducerRecord<>("t", 0, (long) i, values[i], values[i])))
                .toList());
    }
}

package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.errors.DeadLetter;
import io.splashdam.streams.errors.DeserializationExceptionHandler;
import io.splashdam.streams.errors.ErrorHandlerContext;
import io.splashdam.streams.errors.ProcessingExceptionHandler;
import io.splashdam.streams.errors.ProductionExceptionHandler;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.processor.api.Record;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that the exception handlers decide about records that cannot be read or written. */
class RefusedRecordsIT {
    /** Makes a batch of exactly 1,000 bytes with a key of one byte. */
    private static final int LARGEST = 929;

    private Rig rig;

    @BeforeEach
    void open(@TempDir Path temp) {
        rig = new Rig(temp);
    }

    @AfterEach
    void close() {
        rig.close();
    }

    /** Replaces each number by as many characters that do not compress well. */
    private KafkaStreams inflate(Mode mode, String guarantee, String compression) {
        rig.create("dead");
        return rig.start(
                mode,
                builder -> builder.<String, String>stream("in")
                        .flatMapValues(value -> List.of(value.split(" ")))
                        .mapValues(value -> new BigInteger(100_000, new Random(1))
                                .toString(36)
                                .substring(0, Integer.parseInt(value)))
                        .to("small"),
                "processing.guarantee",
                guarantee,
                "compression.type",
                compression,
                "production.exception.handler",
                "continue",
                "errors.dead.letter.queue.topic.name",
                "dead");
    }

    private void write(int... sizes) {
        IntStream.of(sizes).forEach(size -> rig.lines.writeByKey("in", "k", Integer.toString(size)));
    }

    @ParameterizedTest
    @CsvSource({"EMBEDDED, exactly_once_v2", "STANDALONE, at_least_once", "MEMBER, exactly_once_v2"})
    void aRecordAboveTheLimitOfItsTopicBecomesADeadLetter(Mode mode, String guarantee) throws Exception {
        rig.client.createTopic("small", 1, Map.of("max.message.bytes", "1000"));
        write(1, LARGEST + 1, LARGEST, 2);

        Rig.catchUp(inflate(mode, guarantee, "none"));

        assertThat(rig.lines.values("small")).map(String::length).containsExactly(1, LARGEST, 2);
        assertThat(rig.lines.headers("dead").get(Integer.toString(LARGEST + 1)))
                .containsEntry(DeadLetter.EXCEPTION, RecordTooLargeException.class.getName())
                .containsEntry(DeadLetter.OFFSET, "1");
    }

    @ParameterizedTest
    @CsvSource({"STANDALONE, at_least_once", "MEMBER, exactly_once_v2"})
    void aRecordAtTheLimitSharesNoBatchWithATinyOne(Mode mode, String guarantee) throws Exception {
        rig.client.createTopic("small", 1, Map.of("max.message.bytes", "1000"));
        rig.lines.writeByKey("in", "k", "1 " + LARGEST + " 2 " + (LARGEST - 5) + " 3");

        Rig.catchUp(inflate(mode, guarantee, "none"));

        assertThat(rig.lines.values("small")).map(String::length).containsExactly(1, LARGEST, 2, LARGEST - 5, 3);
    }

    @Test
    void onlyTheBrokerKnowsWhetherACompressedRecordFits() throws Exception {
        rig.client.createTopic("small", 1, Map.of("max.message.bytes", "1000"));
        write(1, 5_000, 1_100, 2);

        Rig.catchUp(inflate(Mode.STANDALONE, "at_least_once", "gzip"));

        assertThat(rig.lines.values("small")).map(String::length).containsExactly(1, 1_100, 2);
        assertThat(rig.lines.headers("dead").get("")).containsEntry(DeadLetter.OFFSET, "1");
    }

    @Test
    void aTransactionCannotSkipWhatTheBrokerHasRefused() throws Exception {
        rig.client.createTopic("small", 1, Map.of("max.message.bytes", "1000"));
        write(5_000);

        KafkaStreams app = inflate(Mode.STANDALONE, "exactly_once_v2", "gzip");

        assertThat(Rig.failureOf(app))
                .hasMessageContaining("handler cannot skip a record for topic small")
                .hasCauseInstanceOf(RecordTooLargeException.class);
    }

    @ParameterizedTest
    @EnumSource
    void aLimitThatIsLoweredAppliesToARunningApplication(Mode mode) throws Exception {
        rig.create("small");
        write(5_000);
        KafkaStreams app = inflate(mode, "exactly_once_v2", "none");
        Rig.catchUp(app);

        try (Admin admin = Admin.create(Map.of("bootstrap.servers", rig.bootstrap()))) {
            AlterConfigOp lower =
                    new AlterConfigOp(new ConfigEntry("max.message.bytes", "1000"), AlterConfigOp.OpType.SET);
            admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "small"), List.of(lower)))
                    .all()
                    .get();
        }
        rig.lines.writeByKey("in", "k", "4000 1");
        Rig.catchUp(app);

        assertThat(rig.lines.values("small")).map(String::length).containsExactly(5_000, 1);
        assertThat(rig.lines.values("dead")).containsExactly("4000 1");
    }

    @Test
    void anInvalidRecordDoesNotTakeItsBatchWithIt() throws Exception {
        rig.client.createTopic(
                "small", 1, Map.of("cleanup.policy", "compact", "message.timestamp.after.max.ms", "1000"));
        write(1);
        rig.lines.write("in", 0, "2");
        rig.lines.writeByKey("in", "k", "3", System.currentTimeMillis() + 600_000);
        write(4);

        Rig.catchUp(inflate(Mode.STANDALONE, "exactly_once_v2", "none"));

        assertThat(rig.lines.values("small")).map(String::length).containsExactly(1, 4);
        assertThat(rig.lines.values("dead")).containsExactly("2", "3");
    }

    @Test
    void anExceptionOfATimestampExtractorBecomesADeadLetter() throws Exception {
        rig.create("dead");
        rig.lines.write("in", 0, "1", "no time", "2");

        Rig.catchUp(rig.start(
                Mode.EMBEDDED,
                builder -> builder.stream(
                                "in", Consumed.with((record, timeMs) -> Long.parseLong((String) record.value())))
                        .to("out"),
                "deserialization.exception.handler",
                "continue",
                "errors.dead.letter.queue.topic.name",
                "dead"));

        assertThat(rig.lines.values("out")).containsExactly("1", "2");
        assertThat(rig.lines.headers("dead").get("no time"))
                .containsEntry(DeadLetter.EXCEPTION, NumberFormatException.class.getName());
    }

    /** Has no answer. */
    public static final class Silent
            implements DeserializationExceptionHandler, ProcessingExceptionHandler, ProductionExceptionHandler {
        @Override
        public void configure(Map<String, ?> configs) {}

        @Override
        public DeserializationExceptionHandler.Response handleError(
                ErrorHandlerContext context, ConsumerRecord<byte[], byte[]> record, Exception exception) {
            return null;
        }

        @Override
        public ProcessingExceptionHandler.Response handleError(
                ErrorHandlerContext context, Record<?, ?> record, Exception exception) {
            return null;
        }

        @Override
        public ProductionExceptionHandler.Response handleError(
                ErrorHandlerContext context, ProducerRecord<byte[], byte[]> record, Exception exception) {
            return null;
        }
    }

    @ParameterizedTest
    @CsvSource({"deserialization, stream in, x", "processing, mapValues, zero", "production, to small, 2000"})
    void aHandlerThatReturnsNullStopsTheApplication(String kind, String operator, String value) throws Exception {
        rig.client.createTopic("small", 1, Map.of("max.message.bytes", "1000"));
        rig.lines.writeByKey("in", value, value);

        KafkaStreams app = rig.start(
                Mode.EMBEDDED,
                builder -> builder.stream("in", Consumed.with(Serdes.Integer(), Serdes.String()))
                        .mapValues((key, text) -> "x".repeat(Integer.parseInt(text)))
                        .to("small"),
                kind + ".exception.handler",
                Silent.class);

        assertThat(Rig.failureOf(app))
                .hasMessageStartingWith(
                        "Topic in, partition 0, offset 0, operator " + operator + " (RefusedRecordsIT.java:")
                .hasMessageContaining("its exception handler returned null");
    }
}

package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static io.splashdam.streams.Rig.catchUp;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.Joined;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.StreamJoined;
import io.splashdam.streams.state.Stores;
import java.nio.file.Path;
import java.time.Duration;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A late record of a join never becomes a wrong result, neither on a broker nor in the test driver. */
class LateJoinIT {
    @TempDir
    Path temp;

    private static void join(StreamsBuilder builder, boolean isSaving) {
        StreamJoined<String, String, String> joined = StreamJoined.as("paid");
        builder.<String, String>stream("rides")
                .leftJoin(
                        builder.<String, String>stream("payments"),
                        (ride, payment) -> ride + "+" + payment,
                        JoinWindows.ofTimeDifferenceAndGrace(Duration.ofMillis(10), Duration.ofMillis(5)),
                        isSaving ? joined.withLateRecords("late") : joined)
                .to("out");
    }

    /** An input such as {@code r:a:10} is a ride with the key a, whose timestamp and value are 10. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # case              | saves | input                       | results     | saved | dropped
        saved               | true  | p:a:10 r:b:90 p:b:90 r:a:10 | 90+90       | 10    | 0
        dropped             | false | p:a:10 r:b:90 p:b:90 r:a:10 | 90+90       | ''    | 1
        other side is ahead | true  | p:a:10 p:b:90 r:a:10        | ''          | 10    | 0
        partner is left     | true  | p:a:10 r:b:90 r:a:10        | 10+10       | ''    | 1
        within the grace    | false | p:b:25 r:a:10 p:a:20        | 10+20       | ''    | 0
        at the limit        | false | p:a:10 p:b:35 r:a:20        | 20+10       | ''    | 0
        really unpaid       | true  | r:a:10 p:b:26               | 10+null     | ''    | 0
        """)
    void rideIsUnpaidOnlyIfItWasInTime(
            String name, boolean saves, String input, String results, String saved, int dropped) throws Exception {
        StreamsBuilder forDriver = new StreamsBuilder();
        join(forDriver, saves);
        Serde<String> text = Serdes.String();
        try (Rig rig = new Rig(temp);
                var driver = new TopologyTestDriver(forDriver.build(), text, text, 0)) {
            rig.create("rides", "payments", "late");
            KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> join(builder, saves));

            for (String record : input.split(" ", -1)) {
                String[] fields = record.split(":", -1);
                String topic = fields[0].equals("r") ? "rides" : "payments";
                rig.lines.writeByKey(topic, fields[1], fields[2], Long.parseLong(fields[2]));
                catchUp(app);
                driver.createInputTopic(topic, text, text).pipeInput(fields[1], fields[2], Long.parseLong(fields[2]));
            }

            assertThat(String.join(" ", rig.lines.values("out"))).isEqualTo(results);
            assertThat(driver.createOutputTopic("out", text, text).readValuesToList())
                    .isEqualTo(rig.lines.values("out"));
            assertThat(String.join(" ", rig.lines.values("late"))).isEqualTo(saved);
            assertThat(app.savedRecords()).hasSameSizeAs(rig.lines.values("late"));
            assertThat(app.droppedRecords()).hasSize(dropped);
        }
    }

    private static void chain(StreamsBuilder builder, long graceMs) {
 builder.<String, String>stream("in").leftJoin(builder.stream("payments"), (ride, payment) -> ride, JoinWindows.ofTimeDifferenceWithNoGrace(Duration.ofMillis(100)))
  .leftJoin(builder.stream("ratings"), (ride, rating) -> ride + rating, JoinWindows.ofTimeDifferenceAndGrace(Duration.ofMillis(20), Duration.ofMillis(graceMs))).to("out");
}

@Test
void secondLeftJoinHasToWaitForTheRecordsThatTheFirstOneHolds() throws Exception {
 try (Rig rig = new Rig(temp)) {
  rig.create("payments", "ratings");
  for (int i = 0; i < 50; i++) {
   rig.lines.writeByKey("in", "k" + i, "ride", 10L * i);
   rig.lines.writeByKey("ratings", "k" + i, "*", 10L * i);
  }

  assertThatThrownBy(() -> rig.start(Mode.EMBEDDED, builder -> chain(builder, 0))).hasMessageContainingAll("100 ms", "withWatermarks");
  KafkaStreams app = rig.start(Mode.EMBEDDED, builder -> chain(builder, 100));
  catchUp(app);

  assertThat(app.endInput(Rig.TIMEOUT)).isTrue();
  assertThat(rig.lines.values("out")).hasSize(50).containsOnly("ride*");
 }
}

@Test
    void recordBeforeTheHistoryOfATableIsLateInsteadOfUnmatched() throws Exception {
        try (Rig rig = new Rig(temp)) {
            rig.create("prices");
            rig.lines.writeByKey("prices", "k", "@5", 0);
            rig.lines.writeByKey("prices", "k", "@6", 90);
            rig.lines.writeByKey("in", "k", "new", 100);
            rig.lines.writeByKey("in", "k", "old", 10);
            var versions = Stores.persistentVersionedKeyValueStore("prices", Duration.ofMillis(50));

            KafkaStreams app = rig.start(
                    Mode.EMBEDDED,
                    builder -> builder.<String, String>stream("in")
                            .leftJoin(
                                    builder.table("prices", Materialized.<String, String>as(versions)),
                                    (order, price) -> order + price)
                            .to("out"));
            catchUp(app);

            assertThat(rig.lines.values("out")).containsExactly("new@6");
            assertThat(app.droppedRecords())
                    .extracting(DroppedRecords::cause)
                    .containsExactly(DroppedRecords.Cause.LATE);
        }
    }

    @Test
    void timestampInTheFutureDoesNotEndTheGracePeriodOfAJoinWithATable() throws Exception {
        try (Rig rig = new Rig(temp)) {
            rig.create("prices");
            rig.lines.writeByKey("in", "other", "future", System.currentTimeMillis() + 600_000);
            rig.lines.writeByKey("in", "k", "order", 100);
            KafkaStreams app = rig.start(
                    Mode.EMBEDDED,
                    builder -> builder.<String, String>stream("in")
                            .join(
                                    builder.table(
                                            "prices",
                                            Materialized.<String, String>as(Stores.persistentVersionedKeyValueStore(
                                                    "prices", Duration.ofDays(1)))),
                                    String::concat,
                                    Joined.<String, String, String>as("priced").withGracePeriod(Duration.ofMillis(50)))
                            .to("out"),
                    "timestamp.ahead.max.ms",
                    0);
            catchUp(app);

            rig.lines.writeByKey("prices", "k", "@5", 90);
            rig.lines.writeByKey("in", "k", "next", 200);
            catchUp(app);

            assertThat(rig.lines.values("out")).containsExactly("order@5");
        }
    }
}

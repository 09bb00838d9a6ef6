package io.splashdam.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.serde.JsonSerde;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that bytes which deserialize to null delete a row, also in stores that copy them from their source topics. */
class NullTextIT {
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theJsonTextNullIsATombstone(boolean isOwnSerde, @TempDir Path temp) throws Exception {
        Serde<Integer> json = JsonSerde.of(Integer.class);
        Serde<Integer> serde = isOwnSerde
                ? json
                : Serdes.serdeFrom(
                        (topic, value) -> json.serializer().serialize(topic, value),
                        (topic, bytes) -> json.deserializer().deserialize(topic, bytes));
        try (var rig = new Rig(temp)) {
            rig.create("rows");
            for (String topic : List.of("table", "global")) {
                rig.client.createTopic(topic, 1, Map.of("cleanup.policy", "compact"));
                rig.lines.writeByKey(topic, "a", "1");
                rig.lines.writeByKey(topic, "b", "2");
                rig.lines.writeByKey(topic, "b", "null");
            }
            // The second start restores the stores.
            for (int start = 0; start < 2; start++) {
                Properties settings = rig.settings("topology.optimization", "all");
                try (var app = rig.start(Rig.Mode.EMBEDDED, joins(serde).build(settings), settings)) {
                    Rig.catchUp(app);
                    int before = rig.lines.values("out").size();
                    rig.lines.writeByKey("in", "a", "a");
                    rig.lines.writeByKey("in", "b", "b");
                    Rig.catchUp(app);
                    rig.lines.writeByKey("table", "b", " null");
                    Rig.catchUp(app);

                    assertThat(rig.lines.values("out").stream().skip(before))
                            .containsExactlyInAnyOrder("stream 1", "global 1", "table 1", "foreign 1");
                    assertThat(rig.lines.values("rows")).endsWith("1");
                }
            }
        }
    }

    private static StreamsBuilder joins(Serde<Integer> serde) {
        StreamsBuilder builder = new StreamsBuilder();
        var table = builder.table("table", Consumed.with(Serdes.String(), serde).withProducerPartitioning());
        KStream<String, String> in = builder.stream("in");
        var left = in.toTable();
        in.join(table, (any, row) -> "stream " + row)
                .merge(in.join(
                        builder.globalTable("global", Consumed.with(Serdes.String(), serde)),
                        (key, any) -> key,
                        (any, row) -> "global " + row))
                .merge(left.join(table, (any, row) -> "table " + row).toStream())
                .merge(left.join(table, (String key) -> key, (any, row) -> "foreign " + row)
                        .toStream())
                .filter((key, result) -> result != null)
                .to("out");
        table.groupBy((key, row) -> KeyValue.pair("all", key))
                .count()
                .toStream()
                .mapValues(count -> count.toString())
                .to("rows");
        return builder;
    }
}

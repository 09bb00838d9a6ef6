package io.splashdam.tests.streams.differential;

import io.splashdam.streams.kstream.JoinWindows;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares joins of streams whose keys have been changed with those of Kafka Streams. */
@Tag("scaled")
class RepartitionedJoinDifferentialIT {
    /** Records without a key may go to any partition and advance its stream time, so that windows could end at any time. */
    private static final Duration NEVER_ENDING = Duration.ofDays(365);

    static Stream<Case> cases() {
        return Stream.of(
                Case.of(
                                "records without a key, left join with a table",
                                b -> {
                                    b.<String, String>stream("clicks")
                                            .selectKey((k, v) -> v == null || v.hashCode() % 3 == 0 ? null : k)
                                            .leftJoin(b.<String, String>table("users"), (l, r) -> l + "+" + r)
                                            .to("out");
                                },
                                b -> {
                                    b.<String, String>stream("clicks")
                                            .selectKey((k, v) -> v == null || v.hashCode() % 3 == 0 ? null : k)
                                            .leftJoin(b.<String, String>table("users"), (l, r) -> l + "+" + r)
                                            .to("out");
                                })
                        .ordered(Case.Order.NONE),
                Case.of(
                                "records without a key, outer join with a stream",
                                b -> {
                                    b.<String, String>stream("clicks")
                                            .selectKey((k, v) -> v == null || v.hashCode() % 3 == 0 ? null : k)
                                            .outerJoin(
                                                    b.<String, String>stream("views"),
                                                    (l, r) -> l + "+" + r,
                                                    org.apache.kafka.streams.kstream.JoinWindows
                                                            .ofTimeDifferenceWithNoGrace(NEVER_ENDING))
                                            .to("out");
                                },
                                b -> {
                                    b.<String, String>stream("clicks")
                                            .selectKey((k, v) -> v == null || v.hashCode() % 3 == 0 ? null : k)
                                            .outerJoin(
                                                    b.<String, String>stream("views"),
                                                    (l, r) -> l + "+" + r,
                                                    JoinWindows.ofTimeDifferenceWithNoGrace(NEVER_ENDING))
                                            .to("out");
                                })
                        .ordered(Case.Order.NONE),
                Case.of(
                                "one stream joined twice",
                                b -> {
                                    var mapped = b.<String, String>stream("clicks")
                                            .selectKey((k, v) -> v == null || v.hashCode() % 3 == 0 ? null : k);
                                    mapped.join(b.<String, String>table("users"), (l, r) -> l + "+" + r)
                                            .to("out");
                                    mapped.leftJoin(b.<String, String>table("cities"), (l, r) -> l + "+" + r)
                                            .to("other");
                                },
                                b -> {
                                    var mapped = b.<String, String>stream("clicks")
                                            .selectKey((k, v) -> v == null || v.hashCode() % 3 == 0 ? null : k);
                                    mapped.join(b.<String, String>table("users"), (l, r) -> l + "+" + r)
                                            .to("out");
                                    mapped.leftJoin(b.<String, String>table("cities"), (l, r) -> l + "+" + r)
                                            .to("other");
                                })
                        .ordered(Case.Order.NONE));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void doesWhatKafkaStreamsDoes(Case of) {
        Oracle.compare(of);
    }
}

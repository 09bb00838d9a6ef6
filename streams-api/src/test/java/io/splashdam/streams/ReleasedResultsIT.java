package io.splashdam.streams;

import static io.splashdam.streams.Rig.catchUp;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.Rig.Mode;
import io.splashdam.streams.kstream.EmitStrategy;
import io.splashdam.streams.kstream.JoinWindows;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.KTable;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.SessionWindows;
import io.splashdam.streams.kstream.SlidingWindows;
import io.splashdam.streams.kstream.Suppressed;
import io.splashdam.streams.kstream.TimeWindows;
import io.splashdam.streams.kstream.Windowed;
import io.splashdam.streams.state.SessionStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Bytes;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each operator that forgets either gives the results of plain loops, or reports a late record
 * (docs/internals/design/time.md). Sorted input is never reported. The timestamps are multiples of ten minutes, so many
 * of them lie exactly on the limit of a window.
 */
class ReleasedResultsIT {
    private static final long STEP_MS = 600_000;
    private static final long SIZE_MS = 3 * STEP_MS;
    private static final Duration SIZE = Duration.ofMillis(SIZE_MS);
    private static final long DAY_MS = 86_400_000;
    private static final int DAYS = Integer.getInteger("released.days", 60);
    private static final JoinWindows NEAR = JoinWindows.ofTimeDifferenceWithNoGrace(SIZE);
    private static final SessionWindows GAP = SessionWindows.ofInactivityGapWithNoGrace(SIZE);
    private static final SlidingWindows SLIDING = SlidingWindows.ofTimeDifferenceWithNoGrace(SIZE);
    private static final TimeWindows HOPPING =
            TimeWindows.ofSizeWithNoGrace(SIZE).advanceBy(Duration.ofMillis(STEP_MS));

    @TempDir
    Path temp;

    /** The id is one letter. Capital letters belong to the left side of a join. */
    private record Event(String key, String id, long timeMs) {}

    enum Operation {
        INNER_JOIN(in -> left(in).join(right(in), (a, b) -> a + b, NEAR), all -> joined(all, false, false)),
        LEFT_JOIN(in -> left(in).leftJoin(right(in), (a, b) -> a + b, NEAR), all -> joined(all, true, false)),
        OUTER_JOIN(in -> left(in).outerJoin(right(in), (a, b) -> a + b, NEAR), all -> joined(all, true, true)),
        SESSIONS(
                in -> stream(in.groupByKey()
                        .windowedBy(GAP)
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .reduce(String::concat)),
                ReleasedResultsIT::sessions),
        SUPPRESSED_SESSIONS(
                in -> suppressed(in.groupByKey().windowedBy(GAP).reduce(String::concat)), ReleasedResultsIT::sessions),
        RETAINED_SESSIONS(
                in -> suppressed(in.groupByKey()
                        .windowedBy(GAP)
                        .reduce(
                                String::concat,
                                Materialized.<String, String, SessionStore<Bytes, byte[]>>as("sessions")
                                        .withRetention(Duration.ofHours(6)))),
                ReleasedResultsIT::sessions),
        SLIDING_WINDOWS(
                in -> stream(in.groupByKey()
                        .windowedBy(SLIDING)
                        .emitStrategy(EmitStrategy.onWindowClose())
                        .reduce(String::concat)),
                ReleasedResultsIT::sliding),
        SUPPRESSED_SLIDING_WINDOWS(
                in -> suppressed(in.groupByKey().windowedBy(SLIDING).reduce(String::concat)),
                ReleasedResultsIT::sliding),
        HOPPING_WINDOWS(
                in -> suppressed(in.groupByKey().windowedBy(HOPPING).reduce(String::concat)),
                ReleasedResultsIT::hopping),
        DEDUPLICATION(in -> in.deduplicate(SIZE), ReleasedResultsIT::firsts);

        @SuppressWarnings("ImmutableEnumChecker")
        final UnaryOperator<KStream<String, String>> topology;

        /** Returns the results for the events of one key, which are in the order of their arrival. */
        @SuppressWarnings("ImmutableEnumChecker")
        final Function<List<Event>, Stream<String>> expected;

        Operation(UnaryOperator<KStream<String, String>> topology, Function<List<Event>, Stream<String>> expected) {
            this.topology = topology;
            this.expected = expected;
        }
    }

    @ParameterizedTest
    @EnumSource
    void resultsAreRightOrARecordIsReported(Operation operation) throws Exception {
        Random random = new Random(105);
        try (Rig rig = new Rig(temp).withoutWait()) {
            KafkaStreams app = rig.start(
                    Mode.EMBEDDED,
                    builder -> operation
                            .topology
                            .apply(builder.stream("in"))
                            .filter((key, value) -> !value.contains("~"))
                            .to("out"));
            for (int day = 1; day <= DAYS; day++) {
                List<Event> events = events(random, day);
                long reportsBefore = reports(app);
                int resultsBefore = rig.lines.values("out").size();

                events.forEach(event -> rig.lines.writeByKey("in", event.key, event.id, event.timeMs));
                rig.lines.writeByKey("in", "evening", "~", day * DAY_MS + DAY_MS / 2);
                catchUp(app);

                if (reports(app) == reportsBefore) {
                    assertThat(rig.lines.values("out").stream()
                                    .skip(resultsBefore)
                                    .map(ReleasedResultsIT::sorted))
                            .as("the results of %s", events)
                            .containsExactlyInAnyOrderElementsOf(expected(operation, events));
                } else {
                    assertThat(events).as("reported input").isNotEqualTo(byTime(events));
                }
            }
        }
    }

    /** Returns the events of a day, sorted by time. On two of three days, one of them comes last instead. */
    private static List<Event> events(Random random, int day) {
        List<Event> events = new ArrayList<>(byTime(IntStream.range(0, 7)
                .mapToObj(i -> new Event(
                        "k" + random.nextInt(3),
                        Character.toString((random.nextBoolean() ? 'A' : 'a') + i),
                        day * DAY_MS + random.nextInt(10) * STEP_MS))
                .toList()));
        if (day % 3 > 0) {
            events.add(events.remove(random.nextInt(events.size())));
        }
        return events;
    }

    private static long reports(KafkaStreams app) {
        return app.droppedRecords().stream().mapToLong(DroppedRecords::count).sum();
    }

    private static List<String> expected(Operation operation, List<Event> events) {
        return events.stream().collect(Collectors.groupingBy(Event::key)).values().stream()
                .flatMap(operation.expected)
                .map(ReleasedResultsIT::sorted)
                .toList();
    }

    private static KStream<String, String> left(KStream<String, String> in) {
        return in.filter((key, id) -> isLeft(id));
    }

    private static KStream<String, String> right(KStream<String, String> in) {
        return in.filter((key, id) -> !isLeft(id));
    }

    private static boolean isLeft(String id) {
        return Character.isUpperCase(id.charAt(0));
    }

    private static KStream<String, String> suppressed(KTable<Windowed<String>, String> windows) {
        return stream(windows.suppress(Suppressed.untilWindowCloses(Suppressed.BufferConfig.unbounded())));
    }

    private static KStream<String, String> stream(KTable<Windowed<String>, String> windows) {
        return windows.toStream((window, ids) -> window.key());
    }

    private static Stream<String> joined(List<Event> events, boolean keepsLeft, boolean keepsRight) {
        List<String> results = new ArrayList<>();
        for (Event event : events) {
            List<Event> partners = events.stream()
                    .filter(other -> isLeft(other.id) != isLeft(event.id) && areNear(event, other))
                    .toList();
            if (partners.isEmpty() && (isLeft(event.id) ? keepsLeft : keepsRight)) {
                results.add(event.id + "null");
            } else if (isLeft(event.id)) {
                partners.forEach(partner -> results.add(event.id + partner.id));
            }
        }
        return results.stream();
    }

    private static Stream<String> sessions(List<Event> events) {
        List<Event> sorted = byTime(events);
        return Stream.of(IntStream.range(0, sorted.size())
                .mapToObj(i -> (i == 0 || areNear(sorted.get(i - 1), sorted.get(i)) ? "" : " ") + sorted.get(i).id)
                .collect(Collectors.joining())
                .split(" ", -1));
    }

    private static Stream<String> sliding(List<Event> events) {
        return windows(events, event -> LongStream.of(event.timeMs - SIZE_MS, event.timeMs + 1), SIZE_MS);
    }

    private static Stream<String> hopping(List<Event> events) {
        return windows(events, event -> LongStream.range(0, 3).map(i -> event.timeMs - i * STEP_MS), SIZE_MS - 1);
    }

    private static Stream<String> windows(List<Event> events, Function<Event, LongStream> startsMs, long lengthMs) {
        return events.stream()
                .flatMapToLong(startsMs)
                .distinct()
                .mapToObj(startMs -> events.stream()
                        .filter(event -> event.timeMs >= startMs && event.timeMs <= startMs + lengthMs)
                        .map(Event::id)
                        .collect(Collectors.joining()))
                .filter(ids -> !ids.isEmpty());
    }

    private static Stream<String> firsts(List<Event> events) {
        List<Event> forwarded = new ArrayList<>();
        for (Event event : events) {
            if (forwarded.stream().noneMatch(earlier -> areNear(earlier, event))) {
                forwarded.add(event);
            }
        }
        return forwarded.stream().map(Event::id);
    }

    private static boolean areNear(Event one, Event other) {
        return Math.abs(one.timeMs - other.timeMs) <= SIZE_MS;
    }

    private static List<Event> byTime(List<Event> events) {
        return events.stream().sorted(Comparator.comparingLong(Event::timeMs)).toList();
    }

    private static String sorted(String ids) {
        return ids.chars().sorted().mapToObj(Character::toString).collect(Collectors.joining());
    }
}

package io.splashdam.samples.delays;

import io.splashdam.perf.compare.pipeline.StreamsJob;
import io.splashdam.samples.delays.Delays.Airline;
import io.splashdam.samples.delays.Delays.Delay;
import io.splashdam.samples.delays.Delays.Fleet;
import io.splashdam.samples.delays.Delays.Flight;
import io.splashdam.samples.delays.Delays.Place;
import io.splashdam.streams.serde.JsonSerde;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorContext;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.WindowStore;

/**
 * Calculates the results of the demo with Kafka Streams. It is in the demo's package so that it can use the same classes.
 *
 * <p>The windows of the DSL have no time zone. Behind a repartitioning, they also drop the records of a task that has fallen
 * behind. This program therefore has its own watermarks. The flights are sorted, so the producer sends a <i>mark</i> to each
 * partition when a day is complete. A mark has that partition as its key, no value, and the end of the day as its timestamp. A
 * task ranks a day when it has the marks of all partitions.
 *
 * <p>The stores of the processors hold only a few days, so they are in memory. In RocksDB, the window store would create two
 * databases for each task and day.
 */
// The only abstract method of StreamPartitioner is deprecated, so each partitioner causes a warning.
@SuppressWarnings("removal")
public final class StreamsDelays extends StreamsJob {
    private static final ZoneId ZONE = ZoneId.of("America/New_York");
    private static final Duration DAY = Duration.ofDays(1);
    private static final int RANKS = 3;

    /** The end of the day of the last loaded flight, or 0 before the first one. */
    private long dayEndMs;

    /** The first column of the last loaded line, with its comma. */
    private String scheduled = ",";

    private StreamsDelays(String[] args) {
        super(args);
    }

    public static void main(String[] args) {
        new StreamsDelays(args).run();
    }

    private static void clean(StreamsBuilder builder) {
        builder.addStateStore(Stores.windowStoreBuilder(
                Stores.inMemoryWindowStore("seen", DAY, DAY, false), Serdes.String(), Serdes.Boolean()));
        var airlines = lookupTable(builder, "airlines", JsonSerde.of(Airline.class));
        KStream<String, Flight> flights = builder.stream(
                "flights",
                Consumed.with(Serdes.String(), JsonSerde.of(Flight.class))
                        .withTimestampExtractor(StreamsDelays::eventTime));
        KStream<String, Delay> marks =
                flights.filter((key, flight) -> flight == null).mapValues(mark -> null);
        flights.filter((key, flight) -> flight != null)
                .processValues(Deduplication::new, "seen")
                .filter((carrier, flight) -> flight.delay() != null && flight.delay() > 0)
                .join(airlines, (flight, airline) -> new Delay(flight.origin(), airline.name(), flight.delay()))
                .merge(marks)
                .to("delays", Produced.with(Serdes.String(), JsonSerde.of(Delay.class), StreamsDelays::keepMarks));
    }

    private static long eventTime(ConsumerRecord<Object, Object> record, long partitionTimeMs) {
        return record.value() instanceof Flight flight ? flight.scheduled().toEpochMilli() : record.timestamp();
    }

    /** Keeps a mark in its partition. The carrier of a delay leads to the same partition as that of its flight. */
    private static Optional<Set<Integer>> keepMarks(String topic, String key, Delay delay, int partitions) {
        return delay == null ? Optional.of(Set.of(Integer.valueOf(key))) : Optional.empty();
    }

    /** With the airport as the key, one repartitioning is enough for both the sums and their ranking. */
    private void rank(StreamsBuilder builder) {
        builder.addStateStore(
                Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("minutes"), Serdes.String(), Serdes.Integer())
                        .withCachingEnabled());
        builder.addStateStore(
                Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("marks"), Serdes.String(), Serdes.Long()));
        var delays = JsonSerde.of(Delay.class);
        builder.stream("delays", Consumed.with(Serdes.String(), delays))
                .selectKey((key, delay) -> delay == null ? key : delay.airport())
                .repartition(Repartitioned.with(Serdes.String(), delays)
                        .withStreamPartitioner(StreamsDelays::broadcastMarks))
                .process(Ranking::new, "minutes", "marks")
                .to("ranking", Produced.with(Serdes.String(), JsonSerde.of(Place.class)));
    }

    private static Optional<Set<Integer>> broadcastMarks(String topic, String key, Delay delay, int partitions) {
        return delay == null
                ? Optional.of(IntStream.range(0, partitions).boxed().collect(Collectors.toSet()))
                : Optional.empty();
    }

    @Override
    protected List<NewTopic> topics() {
        return List.of(
                topic("airlines", partitions),
                topic("flights", partitions),
                topic("delays", partitions),
                topic("ranking", 1));
    }

    @Override
    protected void loadTable() throws Exception {
        load("airlines", "carrier", line -> {});
    }

    @Override
    protected void startApplications() {
        start("clean", StreamsDelays::clean);
        start("rank", this::rank);
    }

    @Override
    protected void loadEvents() throws Exception {
        load("flights", "carrier", this::endDayBefore);
        sendMarks();
    }

    private void endDayBefore(String line) {
        if (line.startsWith(scheduled)) {
            return;
        }
        int comma = line.indexOf(',');
        scheduled = line.substring(0, comma + 1);
        long timeMs = Instant.parse(line.substring(0, comma)).toEpochMilli();
        if (timeMs >= dayEndMs) {
            if (dayEndMs > 0) {
                sendMarks();
            }
            dayEndMs = dayOf(timeMs).plusDays(1).atStartOfDay(ZONE).toInstant().toEpochMilli();
        }
    }

    private void sendMarks() {
        for (int partition = 0; partition < partitions; partition++) {
            byte[] key = String.valueOf(partition).getBytes(StandardCharsets.UTF_8);
            send(new ProducerRecord<byte[], byte[]>("flights", partition, dayEndMs, key, null));
        }
    }

    /** Each task sends a mark after its ranking of a day, so the file is complete when all have sent that of the last day. */
    @Override
    protected void writeResults() throws IOException {
        Path file = Files.createDirectory(Path.of("ranking")).resolve("ranking.jsonl");
        try (var consumer = results("ranking", new StringDeserializer());
                BufferedWriter lines = Files.newBufferedWriter(file)) {
            int finishedTasks = 0;
            while (finishedTasks < partitions) {
                for (var record : consumer.poll(Duration.ofSeconds(1))) {
                    if (record.value() != null) {
                        lines.write(record.value() + "\n");
                    } else if (record.timestamp() == dayEndMs) {
                        finishedTasks++;
                    }
                }
            }
        }
    }

    private static LocalDate dayOf(long timeMs) {
        return LocalDate.ofInstant(Instant.ofEpochMilli(timeMs), ZONE);
    }

    /** Drops the repetitions of a flight for a day. They have the same carrier and time, so one lookup in this task finds them. */
    private static final class Deduplication extends ContextualFixedKeyProcessor<String, Flight, Flight> {
        private WindowStore<String, Boolean> seen;

        @Override
        public void init(FixedKeyProcessorContext<String, Flight> context) {
            super.init(context);
            seen = context.getStateStore("seen");
        }

        @Override
        public void process(FixedKeyRecord<String, Flight> record) {
            Flight flight = record.value();
            String id = flight.carrier() + "," + flight.number() + "," + flight.origin() + "," + flight.delay();
            if (seen.fetch(id, record.timestamp()) == null) {
                seen.put(id, true, record.timestamp());
                context().forward(record);
            }
        }
    }

    /** Sums up the minutes of each airport, airline and day. When a day is complete, forwards its places and then a mark. */
    private final class Ranking extends ContextualProcessor<String, Delay, String, Place> {
        private static final String SEPARATOR = "\t";

        /** The keys are sorted by day, airport and airline. */
        private KeyValueStore<String, Integer> minutes;

        /** The timestamp of the last mark of each partition of the input. */
        private KeyValueStore<String, Long> marks;

        @Override
        public void init(ProcessorContext<String, Place> context) {
            super.init(context);
            minutes = context.getStateStore("minutes");
            marks = context.getStateStore("marks");
        }

        @Override
        public void process(Record<String, Delay> record) {
            if (record.value() != null) {
                add(dayOf(record.timestamp()), record.value());
                return;
            }
            marks.put(record.key(), record.timestamp());
            if (haveAllPartitionsReached(record.timestamp())) {
                removeDay(dayOf(record.timestamp() - 1)).values().forEach(sums -> forwardTop(sums, record.timestamp()));
                context().forward(record.withValue(null));
            }
        }

        private void add(LocalDate day, Delay delay) {
            String key = day + SEPARATOR + delay.airport() + SEPARATOR + delay.airline();
            Integer before = minutes.get(key);
            minutes.put(key, delay.minutes() + (before == null ? 0 : before));
        }

        private boolean haveAllPartitionsReached(long timeMs) {
            return IntStream.range(0, partitions)
                    .mapToObj(partition -> marks.get(String.valueOf(partition)))
                    .allMatch(markMs -> markMs != null && markMs >= timeMs);
        }

        /** Returns the sums of each airport, which have no rank yet. */
        private Map<String, List<Place>> removeDay(LocalDate day) {
            List<KeyValue<String, Integer>> sums = new ArrayList<>();
            try (var found = minutes.range(day.toString(), day.plusDays(1).toString())) {
                found.forEachRemaining(sums::add);
            }
            Map<String, List<Place>> byAirport = new TreeMap<>();
            for (KeyValue<String, Integer> sum : sums) {
                minutes.delete(sum.key);
                String[] parts = sum.key.split(SEPARATOR);
                var fleet = new Fleet(parts[1], parts[2]);
                byAirport
                        .computeIfAbsent(fleet.airport(), any -> new ArrayList<>())
                        .add(new Place(day, 0, fleet, sum.value));
            }
            return byAirport;
        }

        /** The sort is stable, so the smaller name of two equal sums comes first. */
        private void forwardTop(List<Place> sums, long timeMs) {
            sums.sort(Comparator.comparingInt(Place::minutes).reversed());
            for (int rank = 1; rank <= Math.min(RANKS, sums.size()); rank++) {
                Place sum = sums.get(rank - 1);
                var place = new Place(sum.day(), rank, sum.fleet(), sum.minutes());
                context().forward(new Record<>(sum.fleet().airport(), place, timeMs));
            }
        }
    }
}

package io.splashdam.perf.workload;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Generates the input records of a workload. The same seed always generates the same records. */
public final class Inputs {
    static final int WORDS_PER_LINE = 10;

    private static final int VOCABULARY = 100_000;
    private static final int KEYS = 100_000;
    private static final int CUSTOMERS = 10_000;
    private static final int CITIES = 1_000;
    // A window of 10 s contains 200,000 records.
    private static final int KEYED_PER_MS = 20;
    private static final int LINES_PER_MS = 100;
    private static final int JOIN_APART_MS = 1_000;
    // A prime, so that multiples of it modulo the number of keys visit every key.
    private static final long SCATTER = 982_451_653;
    private static final String KEY_PREFIX = "key-";
    private static final byte[] ONE = {'1'};
    private static final int ROWS_BEFORE_MS = 60_000;
    private static final long EVENT_START_MS = 1_700_000_000_000L;
    private static final byte[] PADDING = "abcdefghij".repeat(8).getBytes(StandardCharsets.UTF_8);

    private Inputs() {}

    /** Receives the records of a workload. */
    public interface InputReceiver {
        /**
         * Receives one record.
         *
         * @param topic index into {@link #topics}
         * @param key null for records that go to the partitions in turn
         */
        void append(int topic, long timestampMs, byte @Nullable [] key, byte[] value);
    }

    /** Returns the names of the input topics. They contain the number of records. */
    static List<String> topics(Workload workload, long records) {
        return switch (workload) {
            case ORDERS, CLEANUP -> List.of("perf-orders-" + records);
            case ENRICHMENT, FOREIGNKEY -> List.of("perf-orders-" + records, "perf-customers-" + customers(records));
            case WORDCOUNT -> List.of("perf-lines-" + records);
            case MAP, COUNT, WINDOW, SESSIONS -> List.of("perf-keyed-" + records);
            case TABLEJOIN -> List.of("perf-keyed-" + records, "perf-rows-" + rows(records));
            case LARGESTATE -> List.of("perf-scattered-" + records);
            case STREAMJOIN -> List.of("perf-left-" + records, "perf-right-" + records);
        };
    }

    /**
     * Returns the number of keys of the large state workload. Each key first occurs once, in a scattered order; the
     * remaining records have random keys.
     */
    static long keysOfLargeState(long records) {
        return records * 5 / 6;
    }

    /** Returns the number in a key that {@link #key} has created. */
    public static int numberOf(byte[] bytes, int from, int length) {
        int number = 0;
        for (int i = from + KEY_PREFIX.length(); i < from + length; i++) {
            number = number * 10 + (bytes[i] - '0');
        }
        return number;
    }

    /** Returns the number of keys of the keyed input, which is also the number of rows for the table join. */
    static long rows(long records) {
        return Math.min(KEYS, records);
    }

    /** Generates all records and passes them to the sink. */
    public static void generate(Workload workload, long records, long seed, InputReceiver sink) {
        SplittableRandom random = new SplittableRandom(seed);
        switch (workload) {
            case ORDERS, CLEANUP -> orders(records, random, sink);
            case ENRICHMENT, FOREIGNKEY -> {
                for (long i = 0; i < customers(records); i++) {
                    String row = "{\"name\":\"Customer " + i + "\",\"street\":\"" + i % 200
                            + " Station Road\",\"discountPercent\":" + i % 20 + "}";
                    sink.append(1, EVENT_START_MS - ROWS_BEFORE_MS, key(i), row.getBytes(StandardCharsets.UTF_8));
                }
                orders(records, random, sink);
            }
            case WORDCOUNT -> {
                Lines lines = new Lines(random);
                for (long i = 0; i < records; i++) {
                    sink.append(0, EVENT_START_MS + i / LINES_PER_MS, null, lines.next());
                }
            }
            case MAP, COUNT, WINDOW, SESSIONS -> keyed(records, random, sink);
            case LARGESTATE -> {
                long keys = keysOfLargeState(records);
                for (long i = 0; i < records; i++) {
                    long key = i < keys ? i * SCATTER % keys : random.nextLong(keys);
                    sink.append(0, EVENT_START_MS + i / KEYED_PER_MS, key(key), ONE);
                }
            }
            case TABLEJOIN -> {
                for (long row = 0; row < rows(records); row++) {
                    sink.append(1, EVENT_START_MS - ROWS_BEFORE_MS, key(row), padded('r'));
                }
                keyed(records, random, sink);
            }
            case STREAMJOIN -> {
                for (long i = 0; i < records; i++) {
                    int side = (int) (i & 1);
                    long atMs = EVENT_START_MS + i / KEYED_PER_MS + side * JOIN_APART_MS;
                    sink.append(side, atMs, key(i / 2), padded(side == 0 ? 'l' : 'r'));
                }
            }
        }
    }

    private static long customers(long records) {
        return Math.min(CUSTOMERS, records);
    }

    /** Generates one order for each millisecond, without the serde that reads them. */
    private static void orders(long records, SplittableRandom random, InputReceiver sink) {
        for (long i = 0; i < records; i++) {
            String order = "{\"id\":\"" + KEY_PREFIX + i
                    + "\",\"customer\":\"" + KEY_PREFIX + random.nextLong(customers(records))
                    + "\",\"city\":\"city" + random.nextInt(CITIES)
                    + "\",\"items\":" + random.nextInt(10)
                    + ",\"cents\":" + random.nextInt(10_000)
                    + ",\"at\":\"" + Instant.ofEpochMilli(EVENT_START_MS + i) + "\"}";
            sink.append(0, EVENT_START_MS + i, key(i), order.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static void keyed(long records, SplittableRandom random, InputReceiver sink) {
        int keys = (int) rows(records);
        for (long i = 0; i < records; i++) {
            byte[] value = padded('a' + (int) (i & 1));
            sink.append(0, EVENT_START_MS + i / KEYED_PER_MS, key(random.nextInt(keys)), value);
        }
    }

    /** Returns the key for a number. */
    public static byte[] key(long number) {
        return (KEY_PREFIX + number).getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] padded(int first) {
        byte[] value = new byte[PADDING.length + 1];
        value[0] = (byte) first;
        System.arraycopy(PADDING, 0, value, 1, PADDING.length);
        return value;
    }

    /** Generates lines of ten words. The frequency of a word is inversely proportional to its rank (Zipf's law). */
    public static final class Lines {
        private final double[] cumulated = new double[VOCABULARY];
        private final SplittableRandom random;

        /** Creates a generator and calculates the frequencies of all words. */
        public Lines(SplittableRandom random) {
            this.random = random;
            double sum = 0;
            for (int i = 0; i < VOCABULARY; i++) {
                sum += 1.0 / (i + 1);
                cumulated[i] = sum;
            }
            for (int i = 0; i < VOCABULARY; i++) {
                cumulated[i] /= sum;
            }
        }

        /** Returns the next line. */
        public byte[] next() {
            StringBuilder line = new StringBuilder(100);
            for (int word = 0; word < WORDS_PER_LINE; word++) {
                int rank = Arrays.binarySearch(cumulated, random.nextDouble());
                line.append(word == 0 ? "" : " ")
                        .append("word")
                        .append(Math.min(VOCABULARY - 1, rank < 0 ? -rank - 1 : rank));
            }
            return line.toString().getBytes(StandardCharsets.UTF_8);
        }
    }
}

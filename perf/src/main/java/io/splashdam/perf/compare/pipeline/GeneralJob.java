package io.splashdam.perf.compare.pipeline;

import io.splashdam.perf.cluster.Peer;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;

/** Lists the pipelines to which the engine is not tuned. They show whether a gain is general. */
enum GeneralJob implements PipelineJob {
    VISITS("Nested JSON with sessions") {
        private static final long GAP_MS = 1_800_000;
        private static final int USERS = 100_000;

        private record Visit(int user, long lastMs, int clicks, long cents) {
            String json() {
                return "{\"user\":\"u" + user + "\",\"clicks\":" + clicks + ",\"cents\":" + cents + "}";
            }
        }

        @Override
        public List<String> generate(Path directory, long rows) throws IOException {
            var random = new SplittableRandom(SEED);
            Map<Integer, Visit> open = new HashMap<>();
            List<String> visits = new ArrayList<>();
            try (BufferedWriter clicks = Files.newBufferedWriter(directory.resolve("clicks.jsonl"))) {
                for (long row = 0; row < rows; row++) {
                    int user = (int) ((row / 20 + random.nextInt(300)) % USERS);
                    long timeMs = START_MS + 137 * row;
                    boolean isBot = random.nextInt(20) == 0;
                    clicks.write("{\"user\":\"u" + user + "\",\"at\":\"" + Instant.ofEpochMilli(timeMs)
                            + "\",\"page\":{\"path\":\"/p/" + random.nextInt(9_999) + "\",\"tags\":[\"a\",\"b\"]}"
                            + ",\"device\":{\"kind\":\"" + (isBot ? "bot" : "phone") + "\",\"os\":\"os"
                            + random.nextInt(5) + "\"}");
                    long cents = writeCart(clicks, random);
                    if (isBot) {
                        continue;
                    }
                    Visit last = open.get(user);
                    if (last != null && timeMs - last.lastMs <= GAP_MS) {
                        open.put(user, new Visit(user, timeMs, last.clicks + 1, last.cents + cents));
                    } else if (open.put(user, new Visit(user, timeMs, 1, cents)) instanceof Visit ended) {
                        visits.add(ended.json());
                    }
                }
            }
            open.values().forEach(visit -> visits.add(visit.json()));
            return visits;
        }

        /** Ends a line, and returns the sum of its prices. */
        private static long writeCart(BufferedWriter clicks, SplittableRandom random) throws IOException {
            long sum = 0;
            clicks.write(",\"cart\":[");
            for (int left = random.nextInt(3); left > 0; left--) {
                int cents = random.nextInt(9_000);
                sum += cents;
                clicks.write(
                        "{\"sku\":\"a" + random.nextInt(50_000) + "\",\"cents\":" + cents + (left > 1 ? "}," : "}"));
            }
            clicks.write("]}\n");
            return sum;
        }
    },

    PAYMENTS("Parquet with a join of streams") {
        private static final long WINDOW_MS = 1_800_000;
        private static final long INTERVAL_MS = 500;

        /** Half of the rows are orders. A tenth of their payments are too late for the join, and one in 50 is too low. */
        @Override
        public List<String> generate(Path directory, long rows) throws IOException {
            var random = new SplittableRandom(SEED);
            List<String> gaps = new ArrayList<>();
            List<long[]> paid = new ArrayList<>();
            try (BufferedWriter orders = Files.newBufferedWriter(directory.resolve("orders.csv"))) {
                for (long order = 0; order < rows / 2; order++) {
                    long cents = 100 + random.nextInt(20_000);
                    long delayMs = random.nextLong(WINDOW_MS * 10 / 9);
                    int missing = random.nextInt(50) == 0 ? 1 : 0;
                    String shop = "s" + random.nextInt(1_000);
                    long timeMs = START_MS + INTERVAL_MS * order;
                    orders.write("o" + order + "," + timeMs + "," + cents + "," + shop + "\n");
                    paid.add(new long[] {order, timeMs + delayMs, cents - missing});
                    if (missing > 0 && delayMs <= WINDOW_MS) {
                        gaps.add("{\"id\":\"o" + order + "\",\"shop\":\"" + shop + "\",\"cents\":" + missing + "}");
                    }
                }
            }
            paid.sort((one, other) -> Long.compare(one[1], other[1]));
            try (BufferedWriter payments = Files.newBufferedWriter(directory.resolve("payments.csv"))) {
                for (long[] payment : paid) {
                    payments.write("o" + payment[0] + "," + payment[1] + "," + payment[2] + "\n");
                }
            }
            return gaps;
        }

        @Override
        public Peer flink() {
            return Peer.FLINK_WITH_PARQUET;
        }

        @Override
        public String flinkSource() {
            return "FlinkPayments.java";
        }

        @Override
        public boolean needsConversion() {
            return true;
        }
    },

    ACCOUNTS("A key for every other row, in a heap of 256 MB") {
        /** A prime, so that the accounts come in a mixed order. */
        private static final long STEP = 1_000_000_007;

        /** Each account has two bookings. One in a thousand passes the limit with its second. */
        @Override
        public List<String> generate(Path directory, long rows) throws IOException {
            long accounts = Math.max(1, rows / 2);
            List<String> balances = new ArrayList<>();
            try (BufferedWriter bookings = Files.newBufferedWriter(directory.resolve("bookings.csv"))) {
                bookings.write("account,cents\n");
                for (long row = 0; row < 2 * accounts; row++) {
                    long account = row * STEP % accounts;
                    long cents = (account % 1_000 == 0 ? 600_000 : 0) + account % 9_000;
                    bookings.write("a" + account + "," + cents + "\n");
                    if (account % 1_000 == 0 && row >= accounts) {
                        balances.add("{\"account\":\"a" + account + "\",\"cents\":" + 2 * cents + "}");
                    }
                }
            }
            return balances;
        }

        @Override
        public List<String> javaOptions() {
            return List.of("-Xmx256m");
        }
    },

    SILENCES("A timer for every other row") {
        @Override
        public List<String> generate(Path directory, long rows) throws IOException {
            return Beats.generate(directory, rows, false);
        }
    },

    HOTKEY("Timers with a key that has half of the rows") {
        @Override
        public List<String> generate(Path directory, long rows) throws IOException {
            return Beats.generate(directory, rows, true);
        }
    };

    private static final long START_MS = PipelineJob.timeOf(0).toEpochMilli();

    private final String title;

    GeneralJob(String title) {
        this.title = title;
    }

    @Override
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }

    @Override
    public String family() {
        return "general";
    }

    @Override
    public String title() {
        return title;
    }

    @Override
    public String splashdamSource() {
        return "General.java.txt";
    }

    @Override
    public List<String> splashdamProgram() {
        return List.of("General", id());
    }

    @Override
    public String flinkSource() {
        return "FlinkGeneral.java";
    }

    @Override
    public List<String> results(Path directory) throws IOException {
        return PipelineJob.linesIn(directory.resolve("out"));
    }
}

package io.splashdam.samples.payments;

import io.splashdam.broker.Splashdam;
import io.splashdam.samples.Sample;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicReader;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/** Calculates exact balances, although the process is killed twice: {@code bin/splashdam sample payments}. */
public final class Payments implements Sample {
    // Key: account. Value: cents.
    static final String PAYMENTS = "payments";
    // Key: account. Value: sum in cents.
    static final String BALANCES = "balances";

    private static final int ACCOUNTS = 20;
    private static final int COUNT = 200_000;
    private static final Serde<String> ACCOUNT = Serdes.String();
    private static final Serde<Long> CENTS = Serdes.Long();

    /**
     * Returns the topology.
     *
     * @param crashAfter number of payments after which the process kills itself
     */
    static Topology topology(long crashAfter) {
        AtomicLong seen = new AtomicLong();
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(PAYMENTS, Consumed.with(ACCOUNT, CENTS))
                .peek((account, cents) -> {
                    if (seen.incrementAndGet() == crashAfter) {
                        // Like kill -9: no shutdown hooks run, and nothing is closed.
                        Runtime.getRuntime().halt(137);
                    }
                })
                .groupByKey()
                .reduce(Long::sum, Materialized.as("balances", ACCOUNT, CENTS))
                .toStream()
                .to(BALANCES, Produced.with(ACCOUNT, CENTS));
        return builder.build();
    }

    @Override
    public void run(Path directory, PrintStream out) throws InterruptedException, IOException {
        try (Splashdam splashdam = Splashdam.open(directory.resolve("data"))) {
            splashdam.client().createTopicIfAbsent(PAYMENTS, 2, Map.of());
            splashdam.client().createTopicIfAbsent(BALANCES, 2, Map.of());
            try (var payments = TopicWriter.of(splashdam, PAYMENTS, ACCOUNT, CENTS)) {
                for (int i = 0; i < COUNT; i++) {
                    payments.write("account-" + i % ACCOUNTS, (long) (i % 1000 - 400), i);
                }
            }
        }
        out.println("run 1 ends with " + run(directory, COUNT / 3));
        out.println("run 2 ends with " + run(directory, COUNT / 3));
        out.println("run 3 ends with " + run(directory, Long.MAX_VALUE));
        try (Splashdam splashdam = Splashdam.open(directory.resolve("data"))) {
            long[] paid = {0};
            TopicReader.forEach(splashdam, PAYMENTS, ACCOUNT, CENTS, (account, cents) -> paid[0] += cents);
            Map<String, Long> balances = TopicReader.latest(splashdam, BALANCES, ACCOUNT, CENTS);
            long held = balances.values().stream().mapToLong(Long::longValue).sum();
            out.println("paid " + paid[0] + " cents, held by " + balances.size() + " accounts " + held
                    + (held == paid[0] ? ": exact" : ": WRONG"));
        }
    }

    private static int run(Path directory, long crashAfter) throws IOException, InterruptedException {
        return Sample.runInNewProcess(Payments.class, directory.toString(), Long.toString(crashAfter));
    }

    /** Runs the application in the child process that is killed. */
    public static void main(String[] args) throws InterruptedException {
        Path directory = Path.of(args[0]);
        StreamsConfig config = StreamsConfig.of("payments").with("state.dir", directory.resolve("state"));
        try (Splashdam splashdam = Splashdam.open(directory.resolve("data"));
                KafkaStreams app =
                        new KafkaStreams(topology(Long.parseLong(args[1])), config, Embedded.on(splashdam))) {
            app.start();
            app.awaitCaughtUp(Duration.ofSeconds(60));
        }
    }
}

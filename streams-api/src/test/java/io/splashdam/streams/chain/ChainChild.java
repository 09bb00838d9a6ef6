package io.splashdam.streams.chain;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.log.directory.LogCorrupter;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.KafkaStreams.State;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.processor.StateRestoreListener;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Produces input and runs the chain in a child process until it is killed. Prints its progress to standard output. */
final class ChainChild implements AutoCloseable {
    private static final int KEYS = 2000;
    private static final int STORES = 2 * Chain.PARTITIONS;

    private final Process process;
    private final BlockingQueue<String> said = new LinkedBlockingQueue<>();

    private ChainChild(Process process) {
        this.process = process;
        Thread reader = new Thread(this::read, "child-output");
        reader.setDaemon(true);
        reader.start();
    }

    private void read() {
        try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                said.add(line);
            }
        } catch (IOException e) {
            // it was killed
        }
        said.add("ended");
    }

    /** @param where a bootstrap address, or empty to use an embedded broker in {@code directory} */
    static ChainChild start(Path directory, String where, boolean isCaching, int records, long seed)
            throws IOException {
        return new ChainChild(new ProcessBuilder(
                        JavaCommand.of("-Xmx400m", ChainChild.class, directory, where, isCaching, records, seed))
                .redirectError(ProcessBuilder.Redirect.appendTo(new File(directory.toFile(), "child.err")))
                .start());
    }

    /** Waits for the next line with the given prefix, and passes other lines to {@code meanwhile}. */
    String await(String beginning, List<String> meanwhile) throws InterruptedException {
        while (true) {
            String line = said.poll(120, TimeUnit.SECONDS);
            if (line == null || line.equals("ended")) {
                throw new AssertionError("Expected the child to say '" + beginning + "', but it "
                        + (line == null ? "said nothing for two minutes" : "ended by itself"));
            }
            if (line.startsWith(beginning)) {
                return line;
            }
            meanwhile.add(line);
        }
    }

    /** Kills the process and returns whether it was still running. */
    boolean killAfter(long ms) throws InterruptedException {
        boolean hasEnded = process.waitFor(ms, TimeUnit.MILLISECONDS);
        close();
        return !hasEnded;
    }

    @Override
    public void close() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    public static void main(String[] args) throws Exception {
        Path directory = Path.of(args[0]);
        Chain chain = new Chain(Boolean.parseBoolean(args[2]));
        String bootstrap = args[1];
        LogClient logClient;
        if (bootstrap.isEmpty()) {
            Splashdam splashdam = Splashdam.open(directory.resolve("data"));
            Chain.TOPICS.forEach(topic -> splashdam.client().createTopicIfAbsent(topic, Chain.PARTITIONS, Map.of()));
            bootstrap = splashdam.listen(0);
            logClient = Embedded.on(splashdam).unwrap(LogClient.class);
        } else {
            logClient = KafkaCluster.at(bootstrap, Map.of());
            Chain.TOPICS.forEach(topic -> logClient.createTopicIfAbsent(topic, Chain.PARTITIONS, Map.of()));
        }
        List<KafkaStreams> apps = chain.apps(directory.resolve("state"), logClient, new StateRestoreListener() {
            @Override
            public void onRestoreStart(
                    org.apache.kafka.common.TopicPartition changelog, String store, long from, long to, String reason) {
                System.out.println("restore " + changelog + " " + from + " " + to + " " + reason);
            }
        });
        for (KafkaStreams app : apps) {
            app.setStateListener((to, from) -> {
                if (to == KafkaStreams.State.PENDING_ERROR) {
                    Runtime.getRuntime().halt(3);
                }
            });
            app.start();
        }
        for (KafkaStreams app : apps) {
            app.await(State.RUNNING, Duration.ofMinutes(1));
        }
        System.out.println("running");
        feed(bootstrap, Integer.parseInt(args[3]), new Random(Long.parseLong(args[4])));
        while (flushed(directory.resolve("state")) < STORES) {
            // This is a separate process, so there is no condition to wait for.
            TimeUnit.MILLISECONDS.sleep(20);
        }
        System.out.println("flushed");
        Thread.currentThread().join();
    }

    private static void feed(String bootstrap, int records, Random random) {
        KafkaProducer<String, Long> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap, "linger.ms", 5), new StringSerializer(), new LongSerializer());
        for (int i = 0; i < records; i++) {
            producer.send(new ProducerRecord<>("in", "k" + random.nextInt(KEYS), (long) random.nextInt(1000)));
        }
        producer.flush();
    }

    /** Returns the tasks whose stores have flushed a part of their changelogs to disk. */
    private static long flushed(Path stateDir) {
        return LogCorrupter.files(stateDir, ".position").stream()
                .filter(ChainChild::isBehindTheBeginning)
                .count();
    }

    private static boolean isBehindTheBeginning(Path position) {
        try {
            String noted = Files.readString(position);
            // The file may still be incomplete.
            return !noted.isEmpty() && Long.parseLong(noted) > 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}

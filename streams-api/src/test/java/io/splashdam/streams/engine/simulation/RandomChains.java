package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.TimeWindows;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Generates applications that are started separately, and have no settings for each other. */
final class RandomChains {
    private final Pipeline pipeline = new Pipeline();
    private final Random random;
    private final OpenCalls calls;
    private final InstantSource clock;
    private final InputShape shape;

    private RandomChains(Random random, OpenCalls calls, InstantSource clock, InputShape shape) {
        this.random = random;
        this.calls = calls;
        this.clock = clock;
        this.shape = shape;
    }

    static Scenario scenario(Random random, OpenCalls calls, InstantSource clock, InputShape shape) {
        int kind = random.nextInt(4);
        while (true) {
            Scenario found = switch (kind) {
                case 0 -> RandomHolds.scenario(random, calls, clock, shape);
                case 1 -> new RandomStages(random, calls, shape).scenario();
                default -> new RandomChains(random, calls, clock, shape).generate();
            };
            Pipeline made = found.pipeline();
            // Windows and watermarks of another application do not advance a writer or partition without records.
            boolean needsPipeline = made.description().stream()
                    .anyMatch(line -> line.equals(RandomStages.IDLE) || line.endsWith("with watermarks"));
            if (made.applications().size() > 1 && !needsPipeline) {
                made.announcements().isOn = true;
                return found;
            }
        }
    }

    /** One or two writers, up to two applications in between, and a reader that may write back to the first writer. */
    private Scenario generate() {
        boolean isCycle = random.nextInt(4) == 0;
        int writers = 1 + random.nextInt(2);
        int between = random.nextInt(3);
        for (int i = 0; i < writers; i++) {
            StreamsBuilder builder = new StreamsBuilder();
            pipeline.inputs().put(topic("in" + i), Pipeline.Kind.STREAM);
            KStream<String, String> in = builder.stream("in" + i);
            if (isCycle && i == 0) {
                in = in.merge(builder.<String, String>stream(topic("back")).filter((key, value) -> false));
            }
            steps(in).to(topic("own0"));
            // A reader cannot wait for a second writer that has never run.
            add("writer" + i, builder, writers == 1);
        }
        for (int i = 0; i < between; i++) {
            StreamsBuilder builder = new StreamsBuilder();
            steps(builder.stream("own" + i)).to(topic("own" + (i + 1)));
            add("between" + i, builder, true);
        }
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> last = builder.stream("own" + between);
        if (isCycle) {
            pipeline.description().add("cycle");
            last.to("back");
        } else if (random.nextBoolean() && !pipeline.description().contains("  delay")) {
            pipeline.announcements().retiring = "writer0";
        }
        last.groupBy((key, value) -> Values.key(value, 0))
                .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMillis(400), Duration.ofHours(isCycle ? 1 : 0)))
                .count()
                .toStream()
                .map((key, count) -> KeyValue.pair(Values.window(key), Values.text(count)))
                .to(topic("results"));
        add("reader", builder, true);
        pipeline.outputs().put("results", Pipeline.Kind.TABLE);
        boolean isLive = random.nextBoolean();
        List<SourceRecord> input = RandomInput.of(pipeline, random, isLive, 0, shape.epochMs());
        pipeline.inputWaitMs().set(shape.waitMs(isLive));
        List<Message> all = input.stream()
                .map(SourceRecord::message)
                .map(each -> Message.of(each.timestampMs(), Values.key(each.valueText(), 0), each.valueText()))
                .toList();
        List<String> counts = PlainLoops.windows(all, 400, 400).sorted().toList();
        return new Scenario(pipeline, input, isLive, false, new Results(Map.of("results", counts)));
    }

    private KStream<String, String> steps(KStream<String, String> in) {
        for (int left = random.nextInt(4); left > 0; left--) {
            int salt = random.nextInt();
            String step =
                    List.of("selectKey", "repartition", "delay", "mapAsync").get(random.nextInt(4));
            pipeline.description().add("  " + step);
            in = switch (step) {
                case "selectKey" -> in.selectKey((key, value) -> Values.key(value, salt));
                case "repartition" -> in.repartition();
                case "delay" ->
                    in.delayUntil((key, value) -> clock.instant().plusMillis(200L * Values.hash(value, salt, 3)));
                default ->
                    in.mapAsync(
                            (key, value, call) -> calls.apply(key, value, call).thenApply(any -> value),
                            OpenCalls.withRetries(Async.ordered()));
            };
        }
        return in;
    }

    private String topic(String name) {
        pipeline.partitions().putIfAbsent(name, 1 + random.nextInt(4));
        return name;
    }

    private void add(String id, StreamsBuilder builder, boolean isLate) {
        pipeline.description().add("end of " + id);
        pipeline.applications()
                .put(id, builder.build().unwrap(ProcessorTopology.class).immutableCopy());
        if (isLate) {
            pipeline.announcements().late.add(id);
        }
    }
}

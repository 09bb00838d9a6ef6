package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.Topology;
import io.splashdam.streams.kstream.KStream;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;

/**
 * Generates programs in which the results of one record take paths of different lengths, and meet again. It uses only
 * the API of Kafka Streams.
 */
final class Diamonds {
    private final StreamsBuilder builder = new StreamsBuilder();
    private final Random random;
    private final UnaryOperator<KStream<String, String>> call;
    private final boolean hasOwnTopics;
    private int topics;

    private Diamonds(Random random, UnaryOperator<KStream<String, String>> call) {
        this.random = random;
        this.call = call;
        this.hasOwnTopics = random.nextBoolean();
    }

    /** Returns one or two diamonds from {@code in} to {@code out}. Each path may have a call at any place. */
    static Topology of(Random random, UnaryOperator<KStream<String, String>> call) {
        Diamonds made = new Diamonds(random, call);
        KStream<String, String> first = made.diamond(made.path(made.builder.stream("in"), random.nextInt(2)));
        (random.nextInt(3) == 0 ? made.diamond(first) : first).to("out");
        return made.builder.build();
    }

    /**
     * Returns a diamond in which the driver of Kafka Streams has at most two topics to choose from, with one record each.
     */
    static Topology topology(Random random) {
        Diamonds made = new Diamonds(random, null);
        made.diamond(made.path(made.builder.stream("in"), random.nextInt(2))).to("out");
        return made.builder.build();
    }

    private KStream<String, String> diamond(KStream<String, String> in) {
        KStream<String, String> first = path(in.mapValues(value -> value + "a"), random.nextInt(4));
        KStream<String, String> second = path(in.mapValues(value -> value + "b"), random.nextInt(4));
        return switch (random.nextInt(4)) {
            case 0 -> first.leftJoin(second.toTable(), Values::combine);
            case 1 -> second.leftJoin(first.toTable(), Values::combine);
            case 2 -> second.leftJoin(first.groupByKey().reduce(Values::combine), Values::combine);
            default ->
                first.merge(second)
                        .groupByKey()
                        .reduce(Values::combine)
                        .toStream()
                        .filter((key, value) -> true);
        };
    }

    private KStream<String, String> path(KStream<String, String> in, int length) {
        KStream<String, String> next = switch (call == null ? -1 : random.nextInt(7)) {
            case 0 -> in.flatMapValues(value -> List.of(value + "0", value + "1"));
            case 1, 2 -> call.apply(in);
            default -> in;
        };
        if (length == 0) {
            return next;
        }
        if (random.nextInt(4) == 0) {
            next = next.selectKey((key, value) -> "k" + Values.hash(value, length, 3));
        }
        if (!hasOwnTopics || random.nextBoolean()) {
            return path(next.repartition(), length - 1);
        }
        String topic = "own" + topics++;
        next.to(topic);
        return path(builder.stream(topic), length - 1);
    }
}

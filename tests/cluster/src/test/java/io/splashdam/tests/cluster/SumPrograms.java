package io.splashdam.tests.cluster;

import io.splashdam.broker.NodeBuilder;
import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.streams.KafkaStreams;
import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Grouped;
import io.splashdam.streams.kstream.KStream;
import io.splashdam.streams.kstream.Materialized;
import io.splashdam.streams.kstream.Produced;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;

/** Programs that add up lines of the form {@code KEY AMOUNT}. Each writes its sums to a topic with its own name. */
final class SumPrograms {
    static final String INPUT = "amounts";
    static final String EMBEDDED = "embedded";
    static final String PROTOCOL = "protocol";
    static final String KAFKA_STREAMS = "kafka-streams";

    /** Is part of each log line about a store of Splashdam, active or standby, that is rebuilt from its whole changelog. */
    static final String REBUILT = "from the beginning";

    private SumPrograms() {}

    /** Returns the command that runs one of the programs. */
    static List<String> command(Class<?> main, Object... arguments) {
        List<String> command = Product.java("256m", System.getProperty("java.class.path"));
        System.getProperties().stringPropertyNames().stream()
                .filter(key -> key.startsWith("cluster."))
                .forEach(key -> command.add("-D" + key + "=" + System.getProperty(key)));
        command.addAll(List.of("-Dlogback.configurationFile=logback-application.xml", main.getName()));
        Stream.of(arguments).map(String::valueOf).forEach(command::add);
        return command;
    }

    /** Returns the command of a node with the embedded pipeline. An empty quorum makes it a single node. */
    static List<String> nodeCommand(NodeProcess node, String quorum, String join, Path input) {
        // The clients cover shared tasks, and the nodes cover the election of a single active instance.
        return nodeCommand(node, quorum, join, input, "local");
    }

    static List<String> nodeCommand(NodeProcess node, String quorum, String join, Path input, String exchange) {
        return command(InNode.class, node.data(), node.id(), node.address(), quorum, input, join, exchange);
    }

    static void addUp(KStream<String, String> lines, String output) {
        lines.selectKey((key, line) -> keyOf(line))
                .mapValues(line -> amountOf(line))
                .groupByKey(Grouped.with(Serdes.String(), Serdes.Long()))
                .reduce(Long::sum, Materialized.as("totals"))
                .toStream()
                .to(output, Produced.with(Serdes.String(), Serdes.Long()));
    }

    static String keyOf(String line) {
        return line.substring(0, line.indexOf(' '));
    }

    static long amountOf(String line) {
        return Long.parseLong(line.substring(line.indexOf(' ') + 1));
    }

    private static StreamsConfig config(String id, Path state) {
        return StreamsConfig.of(id)
                .with("state.dir", state)
                .with("commit.interval.ms", 300)
                .with("state.flush.interval.ms", 2_000);
    }

    /** A node with a pipeline that follows a file. The code is the same for a single node and all nodes of a cluster. */
    static final class InNode {
        private InNode() {}

        public static void main(String[] args) throws InterruptedException {
            Path data = Path.of(args[0]);
            NodeBuilder node = Splashdam.node(data)
                    .id(Integer.parseInt(args[1]))
                    .listen(args[2])
                    .set("offsets.topic.num.partitions", "4")
                    .set("transaction.state.log.num.partitions", "4");
            if (!args[5].isEmpty()) {
                node.join(args[5]);
            }
            Splashdam splashdam = (args[3].isEmpty() ? node : node.quorum(args[3])).open();
            splashdam.client().createTopicIfAbsent(EMBEDDED, 3, Map.of());
            splashdam.client().createTopicIfAbsent("lines", 3, Map.of());

            StreamsBuilder builder = new StreamsBuilder();
            addUp(builder.stream("lines", Consumed.with(Serdes.String(), Serdes.String())), EMBEDDED);
            var sums = Pipeline.builder(EMBEDDED)
                    .source("lines", LogFiles.of(Path.of(args[4])))
                    .application("sums", builder.build())
                    .set("exchange", args[6]);
            config(EMBEDDED, data.resolve("streams"))
                    .originals()
                    .forEach((key, value) -> sums.set("app.sums." + key, value));
            Pipeline pipeline = sums.build(Embedded.on(splashdam, ProcessCluster.CLIENT_TIMES));
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                pipeline.close();
                splashdam.close();
            }));
            pipeline.app().setStateListener((to, from) -> {
                if (to == KafkaStreams.State.PENDING_ERROR) {
                    Runtime.getRuntime().halt(1);
                }
            });
            pipeline.serve();
            System.out.println("ready kafka=" + splashdam.listen(0));
            try {
                pipeline.awaitTermination();
            } catch (PipelineException e) {
                e.printStackTrace();
                Runtime.getRuntime().halt(1);
            }
        }
    }

    /** Two instances of Splashdam's runtime, which are each other's standby, and one of Kafka Streams. */
    static final class Clients {
        private Clients() {}

        public static void main(String[] args) {
            for (String instance : List.of("a", "b")) {
                StreamsBuilder builder = new StreamsBuilder();
                addUp(builder.stream(INPUT, Consumed.with(Serdes.String(), Serdes.String())), PROTOCOL);
                KafkaStreams app = new KafkaStreams(
                        builder.build(),
                        config(PROTOCOL, Path.of(args[1], instance)).with("num.standby.replicas", 1),
                        KafkaCluster.at(args[0], ProcessCluster.CLIENT_TIMES));
                app.setStateListener((to, from) -> {
                    if (to == KafkaStreams.State.PENDING_ERROR) {
                        Runtime.getRuntime().halt(1);
                    }
                });
                app.start();
            }
            KafkaStreamsSums.start(args[0], args[1]);
        }
    }
}

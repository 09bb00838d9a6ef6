package io.splashdam.console.topics;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.console.http.Call;
import io.splashdam.console.http.Listing;
import io.splashdam.console.http.Permission;
import io.splashdam.console.http.Routes;
import io.splashdam.console.report.NodeReport.Replica;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.snapshot.TopicState;
import io.splashdam.console.watch.Monitor;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves the topics that the user may see, without their records. Thread-safe. */
public final class TopicsApi {
    private final Monitor monitor;
    private final TopicAdmin admin;

    /** The figures lack the {@code unknownPartitions}, whose leaders have not reported. */
    record Row(
            String name,
            boolean isInternal,
            int partitions,
            int replicas,
            int unknownPartitions,
            boolean isCompacted,
            boolean keepsEverything,
            long offsets,
            long bytes,
            double bytesPerDay,
            double rate) {}

    /** {@code log} is the replica of the leader, or null if that has not reported. */
    record PartitionRow(
            int partition,
            int leader,
            List<Integer> replicas,
            List<Integer> isr,
            List<Integer> adding,
            @Nullable Replica log) {
        double bytes() {
            return log == null ? 0 : (double) log.bytes();
        }
    }

    record GroupRow(String id, boolean isActive, double rate, long lag, long lagMs, int unknownPartitions) {}

    public TopicsApi(Broker broker, Monitor monitor) {
        this.monitor = monitor;
        admin = new TopicAdmin(broker);
    }

    /** Adds the routes. */
    public void addTo(Routes routes) {
        routes.get("topics", this::list);
        routes.change("topics", call -> admin.create(call.user(), call.body(TopicAdmin.Creation.class)));
        routes.get("topics/{topic}", call -> row(topic(call, monitor.snapshot())));
        routes.get("topics/{topic}/partitions", this::partitions);
        routes.get("topics/{topic}/groups", this::groups);
        routes.get("topics/{topic}/settings", call -> admin.settings(call.user(), call.path("topic")));
        routes.change(
                "topics/{topic}/settings",
                call -> admin.change(call.user(), call.path("topic"), call.body(TopicAdmin.Edit.class)));
    }

    private Listing<Row> list(Call call) {
        boolean showsInternal = call.isOn("internal");
        Stream<TopicState> visible = monitor.snapshot().topics().values().stream()
                .filter(topic -> showsInternal || !topic.isInternal())
                .filter(topic -> call.user().allows(Permission.ofTopic(topic.name())));
        Map<String, ToDoubleFunction<TopicState>> orders = Map.of(
                "partitions", topic -> topic.image().partitions(),
                "offsets", topic -> (double) topic.offsets(),
                "bytes", topic -> (double) topic.bytes(),
                "rate", TopicState::rate);
        return Listing.of(call, visible, TopicState::name, orders).map(this::row);
    }

    private Row row(TopicState topic) {
        TopicImage image = topic.image();
        int replicas = image.assignment().stream()
                .mapToInt(each -> each.replicas().size() - each.adding().size())
                .min()
                .orElse(1);
        return new Row(
                topic.name(),
                topic.isInternal(),
                image.partitions(),
                replicas,
                unknownPartitions(topic),
                admin.configOf(image).isCompacted(),
                topic.keepsEverything(),
                topic.offsets(),
                topic.bytes(),
                topic.bytesPerDay(),
                topic.rate());
    }

    private static int unknownPartitions(TopicState topic) {
        return Math.max(0, topic.image().partitions() - topic.leaders().size());
    }

    private Listing<PartitionRow> partitions(Call call) {
        Snapshot snapshot = monitor.snapshot();
        TopicState topic = topic(call, snapshot);
        Stream<PartitionRow> rows = IntStream.range(0, topic.image().partitions())
                .mapToObj(number -> {
                    PartitionImage state = snapshot.image().partition(topic.image(), number);
                    return new PartitionRow(
                            number,
                            state.leader(),
                            state.replicas(),
                            state.isr(),
                            state.adding(),
                            topic.leaders().get(number));
                });
        return Listing.of(
                call,
                rows,
                row -> String.valueOf(row.partition()),
                Map.of("partition", PartitionRow::partition, "bytes", PartitionRow::bytes));
    }

    private Listing<GroupRow> groups(Call call) {
        Snapshot snapshot = monitor.snapshot();
        TopicState topic = topic(call, snapshot);
        Stream<GroupRow> rows = snapshot.groups().values().stream()
                .map(group -> group.withTopics(topic.name()::equals))
                .filter(group -> !group.readings().isEmpty() && call.user().allows(Permission.ofGroup(group.id())))
                .map(group -> new GroupRow(
                        group.id(),
                        group.hasMembers() || group.rate() > 0 || snapshot.isOfPipeline(group.id()),
                        group.rate(),
                        group.lag(),
                        group.lagMs(),
                        unknownPartitions(topic)));
        return Listing.of(call, rows, GroupRow::id, Map.of("rate", GroupRow::rate, "lag", row -> (double) row.lag()));
    }

    private static TopicState topic(Call call, Snapshot snapshot) {
        String name = call.path("topic");
        call.user().require(Permission.ofTopic(name));
        return TopicAdmin.existing(name, snapshot.topics().get(name));
    }
}

package io.splashdam.console.snapshot;

import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.console.report.NodeReport.Replica;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Describes a topic.
 *
 * @param leaders the leading replicas by partition, without those that are offline or have not reported
 * @param rate the records that are appended, without transaction markers
 */
public record TopicState(TopicImage image, Map<Integer, Replica> leaders, double rate) {
    /** The end of the name of a repartition topic. */
    public static final String REPARTITION = "-repartition";

    public String name() {
        return image.name();
    }

    private static final Pattern OF_WORKERS =
            Pattern.compile("(splashdam-workers|.*-plugins)-(configs|offsets|status)");

    /** Returns true for the topics that brokers, applications and connectors keep for themselves. */
    public boolean isInternal() {
        String name = name();
        return name.startsWith("__")
                || name.endsWith("-changelog")
                || name.endsWith(REPARTITION)
                || name.endsWith("-store-definitions")
                || name.endsWith("-writer-progress")
                || name.endsWith("-store-replay")
                || name.endsWith("-connect-offsets")
                || OF_WORKERS.matcher(name).matches()
                || name.endsWith("-splashdam-provenance")
                || name.endsWith("-splashdam-reset");
    }

    /** Returns the number of offsets, which includes transaction markers and the gaps of compaction. */
    public long offsets() {
        return leaders.values().stream()
                .mapToLong(each -> each.highWatermark() - each.startOffset())
                .sum();
    }

    /** Returns the size of one replica of each partition. */
    public long bytes() {
        return leaders.values().stream().mapToLong(Replica::bytes).sum();
    }
}

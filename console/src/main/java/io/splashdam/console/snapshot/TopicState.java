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
                || name.endsWith("-splashdam-replay")
                || OF_WORKERS.matcher(name).matches()
                || name.endsWith("-splashdam-records")
                || name.endsWith("-splashdam-reset");
    }

    /** Returns true if the topic's own settings neither delete nor compact any record, as for the input of a pipeline. */
    public boolean keepsEverything() {
        Map<String, String> settings = image.configs();
        return !isInternal()
                && "-1".equals(settings.get("retention.ms"))
                && settings.getOrDefault("retention.bytes", "-1").equals("-1")
                && (!settings.getOrDefault("cleanup.policy", "").contains("compact")
                        || String.valueOf(Long.MAX_VALUE).equals(settings.get("min.compaction.lag.ms")));
    }

    /** Returns the bytes that a day at the present rate appends, if the records are as large as those so far. */
    public double bytesPerDay() {
        return offsets() == 0 ? 0 : rate * 86_400 * bytes() / offsets();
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

package io.splashdam.streams.engine.monitor;

import io.splashdam.streams.engine.changes.StoreDefinitions;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Says why some tasks of an instance do not keep up. Other instances read it from the topic of store definitions.
 *
 * <pre>
 *   key: &#64;delays PROCESS-ID      value: a line "EXPIRY-MS KIND TASK,TASK,… text" for each delay
 * </pre>
 */
public record TaskDelay(Kind kind, List<String> tasks, String text) {
    private static final Pattern LINE = Pattern.compile("([0-9]{1,18}) (STOPPED|HOT_KEY|RESTORING) ([^ ]*) (.*)");

    public enum Kind {
        STOPPED,
        HOT_KEY,
        RESTORING
    }

    /** Replaces the delays of an instance. They expire, because an instance that has crashed cannot delete them. */
    public static void write(
            LogClient log, String applicationId, String processId, List<TaskDelay> delays, long lifetimeMs) {
        long nowMs = System.currentTimeMillis();
        String value = delays.stream()
                .map(each ->
                        (nowMs + lifetimeMs) + " " + each.kind + " " + String.join(",", each.tasks) + " " + each.text)
                .collect(Collectors.joining("\n"));
        String topic = StoreDefinitions.topic(applicationId);
        CompactedTopic.write(log, applicationId, topic, Map.of(StoreDefinitions.DELAYS + processId, value), nowMs);
    }

    /** Returns the delays of all instances of an application. */
    static List<TaskDelay> read(LogClient log, String applicationId) {
        String topic = StoreDefinitions.topic(applicationId);
        Map<String, String> values = log.partitionCount(topic) < 0 ? Map.of() : CompactedTopic.read(log, topic);
        return values.entrySet().stream()
                .filter(entry -> entry.getKey().startsWith(StoreDefinitions.DELAYS))
                .flatMap(entry -> LINE.matcher(entry.getValue()).results())
                .filter(line -> Long.parseLong(line.group(1)) > System.currentTimeMillis())
                .map(line -> new TaskDelay(
                        Kind.valueOf(line.group(2)), List.of(line.group(3).split(",")), line.group(4)))
                .toList();
    }
}

package io.splashdam.broker.telemetry;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Holds one value of a gauge or a sum.
 *
 * @param group the {@code group.id} of the client, or empty
 * @param value 0 unless the value is a floating-point number, as all sums of Kafka's clients are
 */
record MetricPoint(String name, String group, Map<String, String> tags, long timeMs, double value) {
    private static final int MAX_POINTS = 10_000;
    private static final int MAX_TAGS = 16;

    // The field numbers of OpenTelemetry's metrics.proto.
    private static final List<Integer> RESOURCE_METRICS = List.of(1);
    private static final List<Integer> RESOURCE_ATTRIBUTES = List.of(1, 1);
    private static final List<Integer> METRICS = List.of(2, 2);
    private static final List<Integer> GAUGE_POINTS = List.of(5, 1);
    private static final List<Integer> SUM_POINTS = List.of(7, 1);
    private static final List<Integer> POINT_ATTRIBUTES = List.of(7);
    private static final int NAME = 1;
    private static final int TIME_NS = 3;
    private static final int AS_DOUBLE = 4;
    private static final int VALUE = 2;
    private static final int STRING_VALUE = 1;

    /**
     * Parses the message {@code MetricsData}.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    static List<MetricPoint> parse(ByteBuffer metricsData) {
        List<MetricPoint> points = new ArrayList<>();
        Protobuf.forEach(metricsData, RESOURCE_METRICS, resource -> {
            String group = attributes(resource, RESOURCE_ATTRIBUTES).getOrDefault("group_id", "");
            Protobuf.forEach(resource, METRICS, metric -> addPoints(metric, group, points));
        });
        return points;
    }

    private static void addPoints(ByteBuffer metric, String group, List<MetricPoint> points) {
        String name = Protobuf.text(metric, NAME);
        for (List<Integer> path : List.of(GAUGE_POINTS, SUM_POINTS)) {
            Protobuf.forEach(metric, path, point -> {
                if (points.size() == MAX_POINTS) {
                    throw new IllegalArgumentException("The metrics have more than " + MAX_POINTS + " values");
                }
                points.add(new MetricPoint(
                        name,
                        group,
                        attributes(point, POINT_ATTRIBUTES),
                        TimeUnit.NANOSECONDS.toMillis(Protobuf.fixed64(point, TIME_NS)),
                        Double.longBitsToDouble(Protobuf.fixed64(point, AS_DOUBLE))));
            });
        }
    }

    private static Map<String, String> attributes(ByteBuffer message, List<Integer> path) {
        Map<String, String> attributes = new HashMap<>();
        Protobuf.forEach(message, path, pair -> {
            if (attributes.size() < MAX_TAGS) {
                attributes.put(Protobuf.text(pair, NAME), Protobuf.text(pair, VALUE, STRING_VALUE));
            }
        });
        return attributes;
    }

    String tag(String key) {
        return tags.getOrDefault(key, "");
    }
}

package io.splashdam.broker.observe;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Builds a page in the Prometheus text format 0.0.4. The format requires that all lines of a metric are adjacent, even
 * if several sources add them. Not thread-safe.
 *
 * <pre>
 *   # HELP kafka_log_log_size Size of a partition's segments in bytes.
 *   # TYPE kafka_log_log_size gauge
 *   kafka_log_log_size{topic="lines",partition="0"} 4711
 * </pre>
 */
public final class MetricPage {
    private static final int MAX_LABEL_CHARS = 255;
    private static final double NS_PER_MS = 1e6;
    private static final double NS_PER_SECOND = 1e9;

    private final Map<String, Family> families = new LinkedHashMap<>();
    private final int maxDetails;
    /** Null if only the text is needed. */
    private final @Nullable List<MetricSample> samples;

    private int details;
    private int omitted;

    MetricPage(int maxDetails) {
        this(maxDetails, null);
    }

    /** @param samples receives the values of the lines */
    MetricPage(int maxDetails, @Nullable List<MetricSample> samples) {
        this.samples = samples;
        this.maxDetails = maxDetails;
    }

    /**
     * Returns the metric with this name, and adds it if it does not exist. A counter never decreases, and its name ends
     * with {@code _total}.
     */
    public Family counter(String name, String help) {
        return family(name, "counter", help);
    }

    /** Returns the metric with this name, and adds it if it does not exist. A gauge can increase and decrease. */
    public Family gauge(String name, String help) {
        return family(name, "gauge", help);
    }

    /**
     * Adds the current use and the limit of a resource. All limited resources share two metrics, so that one alert
     * covers them all.
     *
     * @param setting the name of the setting that contains the limit
     */
    public void bound(String setting, long used, long limit, String... labels) {
        String[] all = new String[labels.length + 2];
        all[0] = "bound";
        all[1] = setting;
        System.arraycopy(labels, 0, all, 2, labels.length);
        gauge("splashdam_bound_used", "The current use of each limited resource, in the unit of its setting.")
                .add(used, all);
        gauge(
                        "splashdam_bound_limit",
                        "The limit of each limited resource. The label bound is the name of its setting.")
                .add(limit, all);
    }

    /**
     * Returns the metric with this name, and adds it if it does not exist. Use {@link Family#addMs} or {@link
     * Family#addSeconds} to add values to a histogram.
     */
    public Family histogram(String name, String help) {
        return family(name, "histogram", help);
    }

    private Family family(String name, String type, String help) {
        return families.computeIfAbsent(name, absent -> new Family(name, type, help));
    }

    String text() {
        gauge("splashdam_metrics_omitted_series", "Lines omitted from this page because of metrics.max.series.")
                .add(omitted);
        StringBuilder text = new StringBuilder(16 << 10);
        families.values().forEach(family -> text.append(family.lines));
        return text.toString();
    }

    /** Writes all lines of one metric. The labels of a line are passed as alternating names and values. */
    public final class Family {
        private final String name;
        private final String help;
        private final boolean isCounter;
        private final StringBuilder lines = new StringBuilder();

        private Family(String name, String type, String help) {
            this.name = name;
            this.help = help;
            this.isCounter = !type.equals("gauge");
            lines.append("# HELP ").append(name).append(' ').append(help).append('\n');
            lines.append("# TYPE ").append(name).append(' ').append(type).append('\n');
        }

        /** Adds a line with this value. */
        public Family add(long value, String... labels) {
            start("", labels, "").append(value).append('\n');
            sample("", labels, value);
            return this;
        }

        /** Adds a line with this value. */
        public Family add(double value, String... labels) {
            start("", labels, "").append(value).append('\n');
            sample("", labels, value);
            return this;
        }

        /**
         * Adds a line for an individual topic, partition or group. Omits the line if the page already contains {@code
         * metrics.max.series} such lines, or if a name is longer than any topic's.
         */
        public Family addDetail(long value, String... labels) {
            return hasRoomForDetail(labels) ? add(value, labels) : this;
        }

        /** Adds a line like {@link #addDetail(long, String...)}. */
        public Family addDetail(double value, String... labels) {
            return hasRoomForDetail(labels) ? add(value, labels) : this;
        }

        private boolean hasRoomForDetail(String... labels) {
            if (details >= maxDetails || Arrays.stream(labels).anyMatch(label -> label.length() > MAX_LABEL_CHARS)) {
                omitted++;
                return false;
            }
            details++;
            return true;
        }

        /** Adds the lines of a histogram, in milliseconds. */
        public Family addMs(Histogram times, String... labels) {
            return add(times, NS_PER_MS, labels);
        }

        /** Adds the lines of a histogram, in seconds. */
        public Family addSeconds(Histogram times, String... labels) {
            return add(times, NS_PER_SECOND, labels);
        }

        private Family add(Histogram times, double nsPerUnit, String... labels) {
            long upToHere = 0;
            for (int bucket = 0; bucket < Histogram.buckets(); bucket++) {
                upToHere += times.countIn(bucket);
                start("_bucket", labels, String.valueOf(Histogram.boundNs(bucket) / nsPerUnit))
                        .append(upToHere)
                        .append('\n');
            }
            upToHere += times.countIn(Histogram.buckets());
            start("_bucket", labels, "+Inf").append(upToHere).append('\n');
            start("_sum", labels, "").append(times.sumNs() / nsPerUnit).append('\n');
            start("_count", labels, "").append(upToHere).append('\n');
            sample("_sum", labels, times.sumNs() / nsPerUnit);
            sample("_count", labels, upToHere);
            return this;
        }

        private void sample(String suffix, String[] labels, double value) {
            if (samples != null) {
                samples.add(new MetricSample(name + suffix, help, isCounter, List.of(labels), value));
            }
        }

        private StringBuilder start(String suffix, String[] labels, String bound) {
            lines.append(name).append(suffix);
            char before = '{';
            for (int i = 0; i + 1 < labels.length; i += 2) {
                label(before, labels[i], labels[i + 1]);
                before = ',';
            }
            if (!bound.isEmpty()) {
                label(before, "le", bound);
                before = ',';
            }
            return lines.append(before == '{' ? " " : "} ");
        }

        private void label(char before, String label, String value) {
            lines.append(before).append(label).append("=\"");
            for (int i = 0; i < value.length(); i++) {
                char next = value.charAt(i);
                switch (next) {
                    case '\\' -> lines.append("\\\\");
                    case '"' -> lines.append("\\\"");
                    case '\n' -> lines.append("\\n");
                    default -> lines.append(next);
                }
            }
            lines.append('"');
        }
    }
}

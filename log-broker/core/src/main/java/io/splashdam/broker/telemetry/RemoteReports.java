package io.splashdam.broker.telemetry;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.console.ConnectorReport;
import io.splashdam.broker.console.InstanceReport;
import io.splashdam.broker.console.PushedReports;
import io.splashdam.broker.console.ReportFormat;
import io.splashdam.broker.console.ReportSource;
import io.splashdam.broker.coordinator.group.GroupAdmin;
import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.supervision.RepeatLog;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Holds the latest push of each connection, and the descriptions of streams groups. Thread-safe. */
public final class RemoteReports implements ReportSource {
    private static final RepeatLog log = RepeatLog.of(RemoteReports.class);
    private static final long TIMEOUT_MS = 3L * Demand.IDLE_INTERVAL_MS;
    private static final long NEW_CLIENT_MS = 30_000;
    private static final String OWN_METRICS = "org.apache.kafka." + PushedReports.METRIC_GROUP + ".";

    private final BooleanSupplier hasConsole;
    private final InstantSource clock;
    private final Demand demand = new Demand();
    private final ExpiringMap<Object, PushedReports> pushes;
    private final TopologyDescriptions descriptions;

    public RemoteReports(BooleanSupplier hasConsole, Budget budget, GroupAdmin groups, InstantSource clock) {
        this.hasConsole = hasConsole;
        this.clock = clock;
        this.pushes = new ExpiringMap<>(budget, clock, TIMEOUT_MS);
        this.descriptions = new TopologyDescriptions(budget, groups, clock);
    }

    /** Returns true if this broker has a console, or that of another node reads its reports. */
    public boolean isEnabled() {
        return hasConsole.getAsBoolean() || demand.isRead(clock.millis());
    }

    public TopologyDescriptions descriptions() {
        return descriptions;
    }

    /** Returns the prefixes of the metrics that a client should push. Only the ids of streams applications have any. */
    public List<String> wantedMetrics(String clientId) {
        if (!isEnabled()) {
            return List.of();
        } else if (clientId.contains("-StreamThread-") && clientId.endsWith("-consumer")) {
            return ThreadCounters.METRICS;
        }
        return clientId.endsWith("-admin") || clientId.contains("-admin-") ? List.of(OWN_METRICS) : List.of();
    }

    /** Returns the lower half of a new client instance id. It begins with the time, so that any node knows the age of the client. */
    public long newClientNumber() {
        return TimeUnit.MILLISECONDS.toSeconds(clock.millis()) << Integer.SIZE
                | Integer.toUnsignedLong(ThreadLocalRandom.current().nextInt());
    }

    /** Returns the time between two pushes. It is short for a new client, so that the start of its application can be seen. */
    public int intervalMs(long clientNumber) {
        long ageMs = clock.millis() - TimeUnit.SECONDS.toMillis(clientNumber >>> Integer.SIZE);
        return Math.abs(ageMs) < NEW_CLIENT_MS ? Demand.WATCHED_INTERVAL_MS : demand.intervalMs(clock.millis());
    }

    /**
     * Stores the reports in a push whose groups the client may read. After an error, the client stops pushing.
     *
     * @param connection the argument of {@link #onClose}
     */
    public ErrorCode push(Object connection, String clientId, ByteBuffer metrics, Permissions permissions) {
        try {
            List<MetricPoint> points = MetricPoint.parse(metrics);
            PushedReports reports = reportsOf(points);
            if (reports == null) {
                otherVersion(points)
                        .ifPresent(tag -> log.warn(
                                "The console does not show an application of {}, which sends {} instead of {}: use"
                                        + " the same version of Splashdam for applications and brokers",
                                permissions.owner().name(),
                                tag,
                                PushedReports.TAG));
                boolean isOwn = points.stream().anyMatch(point -> point.name().startsWith(OWN_METRICS));
                return isOwn ? ErrorCode.NONE : ErrorCode.UNSUPPORTED_VERSION;
            }
            PushedReports allowed = allowed(reports, permissions);
            long bytes = ReportFormat.heapBytes(allowed);
            for (InstanceReport report : allowed.instances()) {
                bytes += TopologyCheck.drawnBytes(TopologyCheck.sorted(report.topology()));
            }
            pushes.put(connection, allowed, permissions.owner(), bytes, clientId);
            return ErrorCode.NONE;
        } catch (IllegalArgumentException e) {
            log.warn(
                    "The console ignores the metrics of {}: {}",
                    permissions.owner().name(),
                    e.getMessage());
            return ErrorCode.INVALID_RECORD;
        }
    }

    /** Returns the tag of reports that have another version than ours. */
    static Optional<String> otherVersion(List<MetricPoint> points) {
        return points.stream()
                .flatMap(point -> point.tags().keySet().stream())
                .filter(tag -> tag.matches("reports[0-9]{1,9}") && !tag.equals(PushedReports.TAG))
                .findAny();
    }

    /** While a client replaces its reports, a push may have the old and the new ones. The value of the metric orders them. */
    private static @Nullable PushedReports reportsOf(List<MetricPoint> points) {
        InstanceReport thread = ThreadCounters.of(points);
        return thread != null
                ? new PushedReports(List.of(thread), List.of())
                : points.stream()
                        .filter(point -> !point.tag(PushedReports.TAG).isEmpty())
                        .max(Comparator.comparingDouble(MetricPoint::value))
                        .map(point -> PushedReports.decode(point.tag(PushedReports.TAG)))
                        .orElse(null);
    }

    private static PushedReports allowed(PushedReports reports, Permissions permissions) {
        Predicate<String> mayRead = group -> permissions.authorizeGroup(AclOperation.READ, group);
        return new PushedReports(
                reports.instances().stream()
                        .filter(report -> mayRead.test(report.application()))
                        .toList(),
                reports.connectors().stream()
                        .filter(report -> mayRead.test(report.pipeline())
                                && (report.group().isEmpty() || mayRead.test(report.group())))
                        .toList());
    }

    /** Removes the reports of a connection. */
    public void onClose(Object connection) {
        pushes.remove(connection);
    }

    /** A client that changes its connection has two pushes for a while, of which the later one counts. */
    @Override
    public List<InstanceReport> instanceReports() {
        demand.onRead(clock.millis());
        Map<String, InstanceReport> latest = new TreeMap<>();
        Stream.concat(
                        pushes.values().stream().flatMap(push -> push.instances().stream()),
                        descriptions.reports().stream())
                .forEach(report -> latest.put(key(report.application(), report.instance()), report));
        return List.copyOf(latest.values());
    }

    @Override
    public List<ConnectorReport> connectorReports() {
        Map<String, ConnectorReport> latest = new TreeMap<>();
        pushes.values().stream()
                .flatMap(push -> push.connectors().stream())
                .forEach(report -> latest.put(key(report.pipeline(), report.name() + " " + report.host()), report));
        return List.copyOf(latest.values());
    }

    /** The length keeps the reports of one group from replacing those of another. */
    private static String key(String group, String name) {
        return group.length() + " " + group + name;
    }
}

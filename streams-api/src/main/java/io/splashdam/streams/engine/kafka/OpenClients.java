package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.ClientInstanceIds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.metrics.JmxReporter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks the open clients of an application, their ids and their metrics. Thread-safe. */
final class OpenClients {
    private static final Logger log = LoggerFactory.getLogger(OpenClients.class);
    private static final String REPORTERS = CommonClientConfigs.METRIC_REPORTER_CLASSES_CONFIG;

    private final Map<MetricName, Metric> metrics = new ConcurrentHashMap<>();
    /** A reference is empty while its client is being created. */
    private final Map<String, AtomicReference<Object>> byId = new ConcurrentHashMap<>();

    Map<MetricName, Metric> metrics() {
        return Map.copyOf(metrics);
    }

    /** Creates a client. If an open one has the wanted id, a number is appended, because JMX requires unique ids. */
    <C> C create(String wantedId, Map<String, Object> config, Function<Map<String, Object>, C> factory) {
        AtomicReference<Object> client = new AtomicReference<>();
        String id = reserve(wantedId, client);
        Runnable release = () -> byId.remove(id, client);
        try {
            Object given = config.getOrDefault(REPORTERS, JmxReporter.class.getName());
            List<Object> reporters =
                    new ArrayList<>((List<?>) ConfigDef.parseType(REPORTERS, given, ConfigDef.Type.LIST));
            reporters.add(ClientMetrics.class.getName());
            Map<String, Object> all = new HashMap<>(config);
            all.put(CommonClientConfigs.CLIENT_ID_CONFIG, id);
            all.put(REPORTERS, reporters);
            all.put(ClientMetrics.TARGET, new ClientMetrics.Target(metrics, release));
            C created = factory.apply(all);
            client.set(created);
            return created;
        } catch (RuntimeException e) {
            release.run();
            throw e;
        }
    }

    private String reserve(String wantedId, AtomicReference<Object> client) {
        String id = wantedId;
        for (int number = 2; byId.putIfAbsent(id, client) != null; number++) {
            id = wantedId + "-" + number;
        }
        return id;
    }

    ClientInstanceIds instanceIds(Duration timeout) {
        long deadlineNs = System.nanoTime() + Math.min(Long.MAX_VALUE / 2, TimeUnit.NANOSECONDS.convert(timeout));
        return new InstanceIds(
                instanceIds(Admin.class, Admin::clientInstanceId, deadlineNs),
                instanceIds(Consumer.class, Consumer::clientInstanceId, deadlineNs),
                instanceIds(Producer.class, Producer::clientInstanceId, deadlineNs));
    }

    private <C> Map<String, Uuid> instanceIds(Class<C> type, BiFunction<C, Duration, Uuid> query, long deadlineNs) {
        Map<String, Uuid> found = new HashMap<>();
        byId.forEach((id, reference) -> {
            Object client = reference.get();
            try {
                Duration left = Duration.ofNanos(Math.max(0, deadlineNs - System.nanoTime()));
                Uuid instanceId = type.isInstance(client) ? query.apply(type.cast(client), left) : null;
                if (instanceId != null) {
                    found.put(id, instanceId);
                }
            } catch (IllegalStateException e) {
                log.debug("Client {} does not push metrics", id, e);
            }
        });
        return Map.copyOf(found);
    }

    private record InstanceIds(
            Map<String, Uuid> admins, Map<String, Uuid> consumerInstanceIds, Map<String, Uuid> producerInstanceIds)
            implements ClientInstanceIds {
        @Override
        public Uuid adminInstanceId() {
            return admins.values().stream()
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("The admin client has no instance id; set"
                            + " admin.enable.metrics.push=true, and use brokers that collect metrics of clients"));
        }
    }
}

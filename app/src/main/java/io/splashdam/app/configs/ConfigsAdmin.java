package io.splashdam.app.configs;

import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.KafkaFailures;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes settings through Kafka's admin client. Each method waits for the response. Used by the command's
 * thread.
 */
final class ConfigsAdmin {
    private static final Set<ConfigSource> NOT_SET_HERE =
            Set.of(ConfigSource.DEFAULT_CONFIG, ConfigSource.STATIC_BROKER_CONFIG, ConfigSource.UNKNOWN);

    private final Admin admin;
    private final String bootstrap;

    ConfigsAdmin(Admin admin, String bootstrap) {
        this.admin = admin;
        this.bootstrap = bootstrap;
    }

    /** A setting. The value of a sensitive setting is null. {@code -o json} prints exactly these fields. */
    record ConfigRow(
            String entity,
            String name,
            String key,
            @Nullable String value,
            String source,
            boolean readOnly,
            boolean sensitive) {}

    /** Returns the names of all entities of this type, sorted. */
    List<String> names(EntityType entityType) {
        return switch (entityType) {
            case TOPICS ->
                sorted(KafkaFailures.await(admin.listTopics().names(), "listing topics", bootstrap).stream());
            case BROKERS, BROKER_LOGGERS ->
                sorted(KafkaFailures.await(admin.describeCluster().nodes(), "listing brokers", bootstrap).stream()
                        .map(Node::idString));
            case GROUPS, CLIENT_METRICS -> {
                ConfigResource.Type type = entityType.resource("").type();
                Collection<ConfigResource> found = KafkaFailures.await(
                        admin.listConfigResources(Set.of(type), new ListConfigResourcesOptions())
                                .all(),
                        "listing " + entityType.singular() + " settings",
                        bootstrap);
                yield sorted(found.stream().map(ConfigResource::name));
            }
        };
    }

    private static List<String> sorted(Stream<String> names) {
        return names.sorted(Comparator.comparing(String::length).thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    /**
     * Returns settings, sorted by name. Without {@code all}, only those that were set for the entity itself; otherwise
     * also defaults and inherited ones.
     */
    List<ConfigRow> describe(EntityType entityType, Collection<String> names, boolean all) {
        List<ConfigResource> requested =
                names.stream().map(entityType::resource).toList();
        Map<ConfigResource, Config> found = KafkaFailures.await(
                admin.describeConfigs(requested, new DescribeConfigsOptions().includeSynonyms(true))
                        .all(),
                "describing settings of " + entityType.singular() + " '" + String.join("', '", names) + "'",
                bootstrap);
        var rows = new ArrayList<ConfigRow>();
        for (ConfigResource resource : requested) {
            Config config = found.get(resource);
            if (config != null) {
                config.entries().stream()
                        .filter(e -> all || isOwn(entityType, resource, e))
                        .sorted(Comparator.comparing(ConfigEntry::name))
                        .forEach(e -> rows.add(row(entityType, resource, e)));
            }
        }
        return rows;
    }

    private static boolean isOwn(EntityType entityType, ConfigResource resource, ConfigEntry entry) {
        return switch (entityType) {
            case TOPICS -> entry.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG;
            case BROKERS ->
                entry.source() == ConfigSource.DYNAMIC_BROKER_CONFIG
                        || entry.source() == ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG
                                && resource.name().isEmpty();
            case BROKER_LOGGERS -> true;
            case GROUPS -> entry.source() == ConfigSource.DYNAMIC_GROUP_CONFIG;
            case CLIENT_METRICS -> !NOT_SET_HERE.contains(entry.source());
        };
    }

    private static ConfigRow row(EntityType entityType, ConfigResource resource, ConfigEntry entry) {
        return new ConfigRow(
                entityType.singular(),
                resource.name(),
                entry.name(),
                entry.isSensitive() ? null : entry.value(),
                entry.source().name().toLowerCase(Locale.ROOT),
                entry.isReadOnly(),
                entry.isSensitive());
    }

    void alter(
            EntityType entityType,
            String name,
            Map<String, String> added,
            Collection<String> deleted,
            boolean onlyCheck) {
        ConfigResource resource = entityType.resource(name);
        String entityLabel = entityType.singular() + (name.isEmpty() ? " defaults" : " '" + name + "'");
        requireSet(entityType, name, deleted, entityLabel);
        var operations = new ArrayList<AlterConfigOp>();
        added.forEach((key, value) ->
                operations.add(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)));
        deleted.forEach(
                key -> operations.add(new AlterConfigOp(new ConfigEntry(key, ""), AlterConfigOp.OpType.DELETE)));
        KafkaFailures.await(
                admin.incrementalAlterConfigs(
                                Map.of(resource, operations), new AlterConfigsOptions().validateOnly(onlyCheck))
                        .all(),
                "altering settings of " + entityLabel,
                bootstrap);
    }

    /**
     * Checks that the settings to delete are set. Deleting one that is not set is probably a typing error, which
     * Kafka's tool rejects too.
     */
    private void requireSet(EntityType entityType, String name, Collection<String> keys, String entityLabel) {
        if (keys.isEmpty()) {
            return;
        }
        List<String> set = describe(entityType, List.of(name), false).stream()
                .map(ConfigRow::key)
                .toList();
        for (String key : keys) {
            if (!set.contains(key)) {
                throw CommandFailure.notFound(
                        entityLabel + " has no own value for the setting '" + key + "' at " + bootstrap,
                        set.isEmpty() ? "it has no own settings" : "its own settings are " + String.join(", ", set));
            }
        }
    }
}

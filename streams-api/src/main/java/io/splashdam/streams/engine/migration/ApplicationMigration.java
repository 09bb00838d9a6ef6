package io.splashdam.streams.engine.migration;

import io.splashdam.streams.engine.changes.StateReader;
import io.splashdam.streams.engine.changes.StoreDefinition;
import io.splashdam.streams.engine.changes.StoreDefinitions;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.plan.StartFailure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Migrates the stores of an application of format 2 or 3. It changes the changelogs, from which the local stores then follow. It
 * is due while the definitions have the key {@link CompactedTopic#EARLIER_FORMAT}, which its last commit deletes. Used by one thread.
 */
public final class ApplicationMigration {
    private static final Logger log = LoggerFactory.getLogger(ApplicationMigration.class);

    /** The applications of a pipeline plan each other, and their threads would fence each other's migration. */
    private static final Object ONE_AT_A_TIME = new Object();

    private final LogClient logClient;
    private final String id;

    public ApplicationMigration(LogClient logClient, String applicationId) {
        this.logClient = logClient;
        this.id = applicationId;
    }

    /** Returns true for definitions that need this migration. */
    public static boolean isDue(Map<String, StoreDefinition> definitions) {
        return definitions.containsKey(CompactedTopic.EARLIER_FORMAT);
    }

    /**
     * Checks that the migration can succeed, and changes nothing.
     *
     * @throws StartFailure if the earlier version has to run once more
     */
    public void expectPossible() {
        Map<String, StoreDefinition> definitions = definitions();
        if (!isDue(definitions)) {
            return;
        }
        StateReader state = new StateReader(logClient, id);
        definitions.values().stream()
                .flatMap(FormerDeduplication::repartitionById)
                .filter(state::hasUnread)
                .findAny()
                .ifPresent(topic -> {
                    throw new StartFailure("Application " + id + " has unread records of deduplicate in topic " + id
                            + "-" + topic + ", which only the earlier version of Splashdam reads."
                            + " Run that version without new input until it has caught up, and then upgrade");
                });
    }

    /** Migrates the application, unless it has the present format. */
    public void run() {
        synchronized (ONE_AT_A_TIME) {
            Map<String, StoreDefinition> definitions = definitions();
            if (!isDue(definitions)) {
                return;
            }
            if (definitions.values().stream().anyMatch(ApplicationMigration::mayChange)) {
                migrateStores(definitions);
            } else {
                write(Map.of(CompactedTopic.EARLIER_FORMAT, ""));
            }
            log.info("Application {} has the format {} now", id, CompactedTopic.FORMAT);
        }
    }

    private static boolean mayChange(StoreDefinition store) {
        return FormerDeduplication.isStore(store) || FormerTimeTags.mayOccurIn(store);
    }

    private void migrateStores(Map<String, StoreDefinition> definitions) {
        Map<String, Boolean> active = logClient.admin().groups();
        boolean isRunning = active.getOrDefault(id, false) || active.getOrDefault(id + "-election", false);
        if (isRunning && isDue(definitions())) {
            throw new StartFailure("Application " + id + " is running with an earlier version of Splashdam, whose"
                    + " stores have another format. Stop all its instances; one that was killed counts until its"
                    + " session.timeout.ms has passed");
        }
        expectPossible();
        new ExclusiveMigration(logClient, id, () -> isDue(definitions())).run(transaction -> {
            // The earlier version refuses the application from this commit on.
            commit(Map.of(CompactedTopic.EARLIER_FORMAT, "true"), transaction);
            var tags = new FormerTimeTags(definitions.values());
            Map<String, String> changes = new HashMap<>();
            definitions.forEach((store, definition) -> {
                convertChangelogs(store, definition, tags, transaction);
                changes.putAll(FormerDeduplication.changedDefinitions(store, definition));
            });
            changes.put(CompactedTopic.EARLIER_FORMAT, "");
            commit(changes, transaction);
        });
    }

    private void convertChangelogs(
            String store, StoreDefinition definition, FormerTimeTags tags, OutputTransaction transaction) {
        String name = id + "-" + store;
        if (FormerDeduplication.isStore(definition)) {
            Changelog.partitionsOf(name + "-changelog", logClient, transaction).forEach(FormerDeduplication::convert);
        }
        if (FormerTimeTags.mayOccurIn(definition)) {
            for (String topic : List.of(name + "-changelog", name + "-expiry-changelog")) {
                Changelog.partitionsOf(topic, logClient, transaction).forEach(tags::convert);
            }
        }
    }

    private Map<String, StoreDefinition> definitions() {
        return logClient.topics().contains(StoreDefinitions.topic(id))
                ? StoreDefinitions.read(logClient, id)
                : Map.of();
    }

    private void write(Map<String, String> entries) {
        CompactedTopic.write(logClient, id, StoreDefinitions.topic(id), entries, System.currentTimeMillis());
    }

    private void commit(Map<String, String> entries, OutputTransaction transaction) {
        CompactedTopic.write(transaction, StoreDefinitions.topic(id), 0, entries);
        transaction.commit();
    }
}

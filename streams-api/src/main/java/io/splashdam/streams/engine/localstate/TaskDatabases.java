package io.splashdam.streams.engine.localstate;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.DamagedStateException;
import io.splashdam.state.StateBackend;
import io.splashdam.state.StoreFormat;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.rocksdb.RocksBackend;
import io.splashdam.state.rocksdb.RocksMemory;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.settings.AppSettings;
import io.splashdam.streams.engine.stores.ConfigSetters;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.processor.TaskId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the databases of an application's tasks. A damaged database is moved aside, and its task starts with empty
 * stores. Thread-safe.
 */
public final class TaskDatabases {
    private static final Logger log = LoggerFactory.getLogger(TaskDatabases.class);

    private final ProcessorTopology topology;
    private final AppSettings config;
    private final StateDirectory directory;
    private final LogClient logClient;
    private final AtomicBoolean hasWarnedOfMemory = new AtomicBoolean();

    public TaskDatabases(
            ProcessorTopology topology, AppSettings config, StateDirectory directory, LogClient logClient) {
        this.topology = topology;
        this.config = config;
        this.directory = directory;
        this.logClient = logClient;
    }

    StateBackend open(TaskId task, List<StoreSpec> specs) {
        RocksMemory memory = memory();
        List<StoreFormat> formats = specs.stream().map(this::storeFormat).toList();
        try {
            return RocksBackend.open(directory.task(task), specs, formats, memory, ConfigSetters.of(config.given()));
        } catch (DamagedStateException e) {
            Path aside = directory.moveAside(task);
            log.warn(
                    "Application {}, task {}: {}; {}; {}",
                    config.applicationId(),
                    task,
                    e.getMessage(),
                    aside == null
                            ? "deleted them, since the disk has no space for a copy"
                            : "moved them to " + aside + ", which can be deleted",
                    consequences(task, specs));
            return RocksBackend.open(directory.task(task), specs, formats, memory, ConfigSetters.of(config.given()));
        }
    }

    private RocksMemory memory() {
        boolean isGiven = config.given().get("state.memory") != null;
        long wantedBytes = isGiven ? config.number("state.memory") : RocksMemory.DEFAULT_BYTES;
        RocksMemory memory = RocksMemory.shared(wantedBytes);
        if (memory.sizeBytes() != wantedBytes && isGiven && !hasWarnedOfMemory.getAndSet(true)) {
            log.warn(
                    "{}: state.memory={}: no effect, because the stores of this process already share {} bytes; give"
                            + " all its applications the same value",
                    config.applicationId(),
                    wantedBytes,
                    memory.sizeBytes());
        }
        return memory;
    }

    private StoreFormat storeFormat(StoreSpec store) {
        if (!topology.storeNames().contains(store.name())) {
            // This internal store holds the positions of a global store.
            return StoreFormat.of(store);
        }
        StoreSerdes serdes = topology.storeSerdes(store.name());
        String topicId = store.isLogged()
                ? logClient.topicId(topology.changelogTopic(config.applicationId(), store.name()))
                : "";
        return StoreFormat.of(store)
                .withChangelogId(topicId.isEmpty() ? null : topicId)
                .withSerdes(
                        format(serdes.key(), config.serdes().key()),
                        format(serdes.value(), config.serdes().value()));
    }

    private static @Nullable String format(@Nullable Serde<?> chosen, @Nullable Serde<?> byDefault) {
        Serde<?> serde = chosen != null ? chosen : byDefault;
        return serde == null ? null : Codecs.format(serde);
    }

    private String consequences(TaskId task, List<StoreSpec> specs) {
        if (topology.globals().stream().anyMatch(subTopology -> subTopology.id() == task.subtopology())) {
            return "the global store is filled again from its topic";
        }
        List<String> stores = new ArrayList<>();
        for (StoreSpec store : specs) {
            stores.add(
                    store.isLogged()
                            ? "restores " + store.name() + " from " + changelogRecords(task, store)
                                    + " changelog records"
                            : store.name() + " has no changelog and begins empty");
        }
        return String.join(", ", stores);
    }

    /** Returns how many offsets the changelog covers; compaction may have removed some of the records. */
    private long changelogRecords(TaskId task, StoreSpec store) {
        TopicPartition changelog = changelog(task, store.name());
        return logClient.endOffset(changelog) - logClient.beginningOffset(changelog);
    }

    /** Returns the partition from which a store is restored. */
    TopicPartition changelog(TaskId task, String store) {
        return new TopicPartition(topology.changelogTopic(config.applicationId(), store), task.partition());
    }
}

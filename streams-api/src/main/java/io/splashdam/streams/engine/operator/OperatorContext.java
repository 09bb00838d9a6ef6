package io.splashdam.streams.engine.operator;

import io.splashdam.state.store.RawStore;
import io.splashdam.streams.StreamsMetrics;
import io.splashdam.streams.engine.metrics.CallMeter;
import io.splashdam.streams.engine.metrics.OperatorMeter;
import io.splashdam.streams.engine.order.PostponedSteps;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.stores.SharedStore;
import io.splashdam.streams.engine.time.EventClock;
import io.splashdam.streams.kstream.internals.WindowSize;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Gives an operator access to its task. Each operator gets its context when the task is built. */
public interface OperatorContext {
    /** Returns the name of the operator's node in the topology. */
    String name();

    /** Returns how messages name a node: with the call that has added it. */
    String label(String node);

    /** Returns the id of the application, which is also the id of its consumer group. */
    String applicationId();

    /** Returns the settings of the application as they were given. */
    Map<String, Object> appConfigs();

    /** Returns the directory of the task, which need not exist. */
    File stateDir();

    /** Returns the metrics of the application. */
    StreamsMetrics metrics();

    /** Returns the task id in Kafka Streams' form, for example {@code 0_1}. */
    String taskId();

    /** Returns the partition that the task processes. */
    int partition();

    /** Returns true if this task is known to get all records that have been repartitioned for its sub-topology. */
    boolean getsAllKeys();

    /** Returns the output to the downstream operators. */
    Output output();

    /** Returns the outputs of the nodes of this task that write a store, or its copy. */
    List<Output> outputsOfWriters(String store);

    /** Returns a store that is connected to the node. */
    RawStore store(String name);

    /** Returns the id of the changelog topic of a store, or an empty text if it is unknown. It may ask the log. */
    String changelogId(String store);

    /** Gives all records of a store's changelog a header. Must be called while the task is built. */
    void setChangelogHeader(String store, Header header);

    /**
     * Returns the global store of this name, or null if there is none. Every node may read global stores without being
     * connected to them.
     */
    @Nullable
    SharedStore sharedStore(String name);

    /** Returns an object that the operators of one task share. The first call with a name creates the object. */
    <T> T shared(String name, Supplier<T> factory);

    /** Returns the codec of a store's keys. */
    Codec<?> storeKeyCodec(String name);

    /** Returns the codec of a store's values. */
    Codec<?> storeValueCodec(String name);

    /** Returns the window size of a window store. */
    WindowSize storeWindowSize(String name);

    /** Returns true if the windows of a store stay open as long as it retains them. */
    boolean keepsWindowsOpen(String store);

    /** Returns the task's stream time and the position of the current record. */
    TaskProgress progress();

    /** Returns the event time of the node. */
    default EventClock clock() {
        return progress().clock().of(name());
    }

    /** Returns the counters of the records that this operator drops. */
    Drops drops();

    /** Returns the meter in which this operator counts the records that it leaves out on purpose, such as filtered ones. */
    OperatorMeter meter();

    /** Creates the meter for the asynchronous calls or the retries of this operator. */
    CallMeter callMeter();

    /** Returns the scheduled punctuations of the task. */
    Punctuations punctuations();

    /** Returns the work that has to precede the next source record. */
    PostponedSteps postponedSteps();

    /** Returns the thread that runs the task. */
    TaskThread thread();

    /**
     * Creates the place at which the records of the node wait for their asynchronous calls. A serde is null if it is unknown.
     *
     * @param receiver gets the records whose calls were open at the last commit of an earlier run
     */
    WaitingRecords.Place callPlace(@Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde, Consumer<Row> receiver);

    /** Returns true if each asynchronous call of the node has to complete before the task continues. */
    boolean areCallsBlocking();

    /**
     * Returns the handler for exceptions that the user's code throws while it processes a record other than the current
     * one. Null if such an exception stops the application.
     */
    @Nullable
    OperatorFailureHandler failureHandler();

    /**
     * Returns true if tables have caches, and false if each of them forwards every update.
     */
    boolean isCaching();

    /** Returns false if the application has asked for the results of Kafka Streams with {@code processing.order=arrival}. */
    boolean isOrderOfTime();

    /** Returns true for a join with a table that has event times, if it has to report the events and rows that are out of order. */
    boolean reportsOlderRecords();

    /** Returns true if the parent of the node reads a topic as a table. Its rows precede the events with the same time. */
    boolean readsTableTopic();

    /** Returns true if a later operator can observe the order and the number of this node's results. */
    boolean areResultsObserved();

    /**
     * Returns true if an aggregation forwards its initial value as the old value of a new key, as Kafka Streams does
     * without a cache. A later {@code groupBy} then subtracts a row that it has never added. This applies only if the
     * application has turned the cache off, and never if the engine has.
     *
     * @param isStoreCached false if the application has declared the store without a cache
     */
    boolean isInitialValueOld(boolean isStoreCached);

    /** Returns true in the test driver, where no cache holds a change beyond its input record. */
    boolean commitsEachRecord();

    /**
     * Declares that the operator writes a table. This determines the positions that queries report for stores.
     *
     * @param isHeldUntilCommit true if it forwards the changes only when a commit begins
     */
    void declareTable(String store, boolean isHeldUntilCommit);

    /**
     * Returns the codec for keys in a store. It uses {@code chosen}, or the application's default serde if that is null.
     *
     * @throws RuntimeException if there is neither; the message says which setting to use
     */
    Codec<?> keyCodec(String store, @Nullable Serde<?> chosen);

    /** Returns the codec for values in a store, like {@link #keyCodec}. */
    Codec<?> valueCodec(String store, @Nullable Serde<?> chosen);

    /** Returns the serde to call for keys: {@code chosen}, or else the default. Throws an exception if there is neither. */
    Serde<?> keySerde(@Nullable Serde<?> chosen);

    /** Returns the serde to call for values, like {@link #keySerde}. */
    Serde<?> valueSerde(@Nullable Serde<?> chosen);
}

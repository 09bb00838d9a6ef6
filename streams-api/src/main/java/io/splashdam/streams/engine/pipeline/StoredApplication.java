package io.splashdam.streams.engine.pipeline;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.failure.FormatVersion;
import io.splashdam.state.StoreShape;
import io.splashdam.streams.engine.changes.StoreDefinition;
import io.splashdam.streams.engine.changes.StoreDefinitions;
import io.splashdam.streams.engine.changes.StorePairs;
import io.splashdam.streams.engine.commit.ProgressTopic;
import io.splashdam.streams.engine.input.InputRows;
import io.splashdam.streams.engine.localstate.StateDirectory;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.InputHistory;
import io.splashdam.streams.engine.log.LetterTopicNames;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.LogClient.Commit;
import io.splashdam.streams.engine.log.LostWindows;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.log.ResetMarker;
import io.splashdam.streams.engine.log.ResetState;
import io.splashdam.streams.engine.migration.ApplicationMigration;
import io.splashdam.streams.engine.migration.ExclusiveMigration;
import io.splashdam.streams.engine.operator.ReplayTarget;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.order.PostponedSteps;
import io.splashdam.streams.engine.plan.Layout;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.task.LetterHeaders;
import io.splashdam.streams.engine.time.ApplicationClock;
import io.splashdam.streams.engine.time.DownstreamTimes;
import io.splashdam.streams.engine.topology.CallStore;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.engine.watermark.OperatorTimes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;

/**
 * Reads and changes what is stored for an application: its internal topics, the definitions of its stores, its commits, its local
 * stores, and the progress of its last reset. It needs no topology, and keeps no state. The application must be stopped while it is changed.
 */
public record StoredApplication(LogClient logClient, String id) {
    /** Follows the application id in the name of the topic with the {@link #definitions}. */
    public static final String DEFINITIONS = StoreDefinitions.topic("");

    private static final String FORMAT_OF_HELD_REPLAY = "6";
    private static final String CHANGELOG = "-changelog";
    private static final Pattern INTERNAL = Pattern.compile(".*-(changelog|repartition"
            + "|subscription-(registration|response)-topic|SUBSCRIPTION-(REGISTRATION|RESPONSE)-\\d+-topic)");

    // ---------------------------------------------------------------- topics

    /** Returns true if a topic has the name of a changelog or a repartition topic of an application. */
    public static boolean hasInternalName(String id, String topic) {
        return topic.startsWith(id + "-")
                && INTERNAL.matcher(topic.substring(id.length() + 1)).matches();
    }

    /** Returns true if a topic has the name of a repartition topic of an application. */
    public static boolean isRepartition(String id, String topic) {
        return hasInternalName(id, topic) && !topic.endsWith(CHANGELOG);
    }

    /** Returns true for the internal topics whose names depend only on the id. The topic with the {@link #state} is not among them. */
    public static boolean hasFixedName(String id, String topic) {
        return topic.equals(id + DEFINITIONS)
                || topic.equals(id + ProgressTopic.SUFFIX)
                || topic.equals(id + LetterHeaders.TOPIC_SUFFIX)
                || topic.equals(id + ResetMarker.RESCALE_SUFFIX);
    }

    /** Returns true if the log has the {@link #definitions} or the {@link #state} of the application. */
    public boolean hasRecords() {
        Set<String> topics = logClient.topics();
        return topics.contains(id + DEFINITIONS) || topics.contains(ResetMarker.topicOf(id));
    }

    /** Returns the topic with the {@link #state}, which need not exist. */
    public String stateTopic() {
        return ResetMarker.topicOf(id);
    }

    /** Returns the topic in which a rescale collects the new state. */
    public String rescaleTopic() {
        return id + ResetMarker.RESCALE_SUFFIX;
    }

    /**
     * Returns the internal topics that the stores of the application have or may have.
     *
     * @param existing the names of all topics
     * @param known topics that are known to be the application's. The result includes them
     */
    public Set<String> topicsOfStores(Set<String> existing, Set<String> known) {
        Set<String> own = new HashSet<>(known);
        existing.stream().filter(topic -> CallStore.isChangelog(id, topic)).forEach(own::add);
        if (existing.contains(id + DEFINITIONS)) {
            own.add(id + DEFINITIONS);
            // The keys are stores, and repartition topics that were given up.
            for (String key : CompactedTopic.read(logClient, id + DEFINITIONS).keySet()) {
                String name = id + "-" + key;
                own.addAll(
                        isRepartition(id, name)
                                ? List.of(name)
                                : List.of(name + CHANGELOG, name + "-expiry" + CHANGELOG));
            }
        }
        own.addAll(own.stream()
                .filter(topic -> topic.endsWith("-store" + CHANGELOG))
                .map(topic -> topic.substring(0, topic.lastIndexOf('-')) + ReplayTarget.TOPIC_SUFFIX)
                .toList());
        return own;
    }

    // ---------------------------------------------------------------- definitions

    /** Returns the definitions of the stores and the decisions of the planner, as texts in a modifiable map. */
    public Map<String, String> definitions() {
        return logClient.topics().contains(id + DEFINITIONS)
                ? CompactedTopic.read(logClient, id + DEFINITIONS)
                : new TreeMap<>();
    }

    /** Replaces all {@link #definitions}. */
    public void setDefinitions(Map<String, String> definitions) {
        Map<String, String> entries = definitions();
        entries.replaceAll((key, value) -> "");
        entries.putAll(definitions);
        if (!entries.isEmpty()) {
            CompactedTopic.write(logClient, id, id + DEFINITIONS, entries, System.currentTimeMillis());
        }
    }

    /**
     * Notes in some {@link #definitions} which windows the copy of an internal topic lacks. Called when the topic has been read.
     *
     * @param newPartitions the number of partitions to which its keys are moved, or 0 if they stay in theirs
     */
    public void noteLostWindows(String topic, int newPartitions, Map<String, String> definitions) {
        new LostWindows(logClient, id, definitions).onCopied(topic, newPartitions);
    }

    /** Replaces all {@link #definitions} with those that belong to the copies of some topics, which have been installed. */
    public void setDefinitions(Map<String, String> definitions, Set<String> copies) {
        Map<String, String> present = new TreeMap<>(definitions);
        copies.forEach(new LostWindows(logClient, id, present)::onInstalled);
        setDefinitions(present);
    }

    /** Returns true if an internal topic is the changelog of a window store, according to some {@link #definitions}. */
    public boolean hasWindows(String topic, Map<String, String> definitions) {
        String store = topic.substring(id.length() + 1, topic.lastIndexOf('-'));
        String kind = StoreDefinition.parse(definitions.getOrDefault(store, "")).get(StoreDefinition.KIND);
        return topic.endsWith(CHANGELOG) && kind.equals("window");
    }

    /** Gives a record of such a changelog another sequence number, by changing the bytes of its key. */
    public static void renumberWindow(Row record, long number) {
        StoreShape.renumber(
                record.key().bytes(), record.key().at(), record.key().length(), number);
    }

    /** Returns the stores that have no changelog of their own, and for each of them whether its input topic restores it. */
    public static Map<String, Boolean> storesWithoutChangelog(Map<String, String> definitions) {
        Map<String, Boolean> stores = new LinkedHashMap<>();
        definitions.forEach((store, text) -> {
            StoreDefinition definition = StoreDefinition.parse(text);
            String changelog = definition.get(StoreDefinition.CHANGELOG);
            if (Set.of(StoreDefinition.NONE, StoreDefinition.INPUT).contains(changelog)
                    && definition.get(StoreDefinition.GIVEN_UP).isEmpty()) {
                stores.put(store, changelog.equals(StoreDefinition.INPUT));
            }
        });
        return stores;
    }

    /** Returns true if a rescale has added tasks. */
    public boolean isRescaled() {
        return definitions().keySet().stream().anyMatch(StoredApplication::addsTasks);
    }

    /** Returns true if stores may have a single task only because the application has had a single thread. */
    public boolean hasTasksOfOneThread() {
        return definitions().containsKey(StoreDefinitions.LAYOUT + Layout.ONE_THREAD);
    }

    /** Returns the numbers of tasks that the stores have. */
    public Set<Integer> tasksOfStores() {
        return definitions().values().stream()
                .map(StoreDefinition::parse)
                .filter(store -> store.tasks() > 0 && !store.isGivenUp())
                .map(StoreDefinition::tasks)
                .collect(Collectors.toSet());
    }

    /** Called when the stores have got the tasks for several threads, as far as that is possible. */
    public void forgetOneThread() {
        CompactedTopic.deleteKeys(
                logClient,
                id + DEFINITIONS,
                (StoreDefinitions.LAYOUT + Layout.ONE_THREAD)::equals,
                System.currentTimeMillis());
    }

    private static boolean addsTasks(String key) {
        return key.startsWith(StoreDefinitions.LAYOUT + Layout.PARTITIONS);
    }

    /**
     * Deletes the {@link #definitions} except those with which a rescaled application gets the same tasks again
     * (docs/internals/design/backups.md). These stay in their topic, so an interruption cannot lose them.
     */
    public void keepOnlyRescale() {
        Set<String> needed =
                Set.of(StoreDefinitions.LAYOUT + Layout.ORIGIN, StoreDefinitions.EXCHANGE, FormatVersion.KEY);
        CompactedTopic.deleteKeys(
                logClient,
                id + DEFINITIONS,
                key -> !addsTasks(key)
                        && !key.startsWith(StoreDefinitions.LAYOUT + Layout.KEYED)
                        && !needed.contains(key),
                System.currentTimeMillis());
    }

    // ---------------------------------------------------------------- dead letters

    /** Answers questions about the dead letters of stopped applications. A letter is given by its headers. Used by one thread. */
    public interface Letters {
        /** Returns true if a replay does not append the letter to its original topic. */
        boolean isOfStep(List<Header> headers);

        /** Returns true if a step of the applications would take the letter back now. */
        boolean canReturn(List<Header> headers);

        /** Lets a letter that {@linkplain #canReturn could return} do so again, after its application has got new topics. */
        List<Header> renew(List<Header> headers);

        /** Returns true if a letter has been replayed, and has not reached its step. */
        boolean areWaiting();
    }

    /** Returns the dead letters of the applications with these internal topics. */
    public static Letters letters(LogClient logClient, Set<String> internalTopics) {
        return new LetterAddresses(logClient, internalTopics);
    }

    /** Returns the topics to which steps write letters that can return. */
    public List<String> letterTopics() {
        return LetterTopicNames.in(definitions(), id);
    }

    // ---------------------------------------------------------------- migrations

    /** Throws a {@link StartFailure} if the application has an earlier format, and cannot be migrated. */
    public void expectMigratable() {
        new ApplicationMigration(logClient, id).expectPossible();
    }

    /** Gives the application the present format, as its next start would do. */
    public void migrate() {
        new ApplicationMigration(logClient, id).run();
    }

    /** Runs the migration of a pipeline with this id, as {@link ExclusiveMigration} describes it. */
    public void migrateOnce(BooleanSupplier isDue, Consumer<OutputTransaction> steps) {
        new ExclusiveMigration(logClient, id, isDue).run(steps);
    }

    // ---------------------------------------------------------------- commits

    /** Returns the commits, including the progress that does not fit into their metadata in the group. */
    public Map<TopicPartition, Commit> commits() {
        return ProgressTopic.readCommits(logClient, id);
    }

    /** Replaces the commits of some partitions. */
    public void setCommits(Map<TopicPartition, Commit> commits) {
        ProgressTopic.writeCommits(logClient, id, commits);
    }

    /** Returns the offsets to which one of the {@link #commits} refers. Each writer of a partition can have its own. */
    public static Stream<Long> offsetsOf(Commit commit) {
        return new InputRows(commit).offsets();
    }

    /** Returns the same progress in a copy of the records, in which each of the {@linkplain #offsetsOf offsets} has another value. */
    public static Commit inCopy(Commit commit, LongUnaryOperator offsetInCopy) {
        return new InputRows(commit).inCopy(offsetInCopy);
    }

    // ---------------------------------------------------------------- local stores

    /** Holds the lock of a state directory, so that no instance can start in it. */
    public static final class LocalStores implements AutoCloseable {
        private final StateDirectory directory;

        private LocalStores(StateDirectory directory) {
            this.directory = directory;
        }

        public void delete() {
            directory.clean();
        }

        @Override
        public void close() {
            directory.close();
        }
    }

    /**
     * Locks the stores that the application has below a {@code state.dir}, if it has any.
     *
     * @throws StartFailure if an instance uses them, or they are not writable or have a newer format
     */
    public Optional<LocalStores> lockLocalStores(Path root) {
        return Files.isDirectory(root.resolve(id))
                ? Optional.of(new LocalStores(StateDirectory.open(root, id)))
                : Optional.empty();
    }

    // ---------------------------------------------------------------- resets

    /** Returns the progress of the last operation that has changed the state. */
    public ResetState state() {
        return ResetMarker.state(logClient, id);
    }

    /** Sets the {@link #state}. The application refuses to start while an operation is pending. */
    public void setState(ResetState state) {
        mark(Map.of(ResetMarker.KEY, state.encode()));
    }

    /**
     * Returns true if an operation has ever changed the state.
     *
     * @throws StartFailure if the last one has not finished
     */
    public boolean hasBeenReset() {
        return !ResetMarker.generation(logClient, id).isEmpty();
    }

    /** Throws a {@link StartFailure} if an operation has not finished. */
    public void expectNothingPending() {
        var _ = hasBeenReset();
    }

    /**
     * Records how far the application has come before a reset, so that the rows of its next start follow these events
     * (docs/internals/design/start-order.md).
     */
    public void keepProgress() {
        mark(InputHistory.read(logClient, id).entries());
    }

    /** Returns the first offset in each partition of a topic that the application has never processed, also before a reset. */
    public List<Long> processed(String topic) {
        InputHistory history = InputHistory.read(logClient, id);
        return IntStream.range(0, logClient.partitionCount(topic))
                .mapToObj(number -> history.processed(new TopicPartition(topic, number)))
                .toList();
    }

    /** Sets the {@link #processed} offsets of a topic whose records have got other offsets. */
    public void setProcessed(String topic, List<Long> offsets) {
        Map<String, String> entries = new HashMap<>();
        for (int number = 0; number < offsets.size(); number++) {
            entries.putAll(InputHistory.entryOf(new TopicPartition(topic, number), offsets.get(number), logClient));
        }
        mark(entries);
    }

    /** Sets the time of the newest {@linkplain #processed processed} record of a topic. */
    public void setReachedMs(String topic, long timeMs) {
        mark(Map.of(ResetMarker.REACHED + topic, Long.toString(timeMs)));
    }

    private void mark(Map<String, String> entries) {
        String topic = ResetMarker.topicOf(id);
        logClient.createTopicIfAbsent(topic, 1, Map.of("cleanup.policy", "compact"));
        CompactedTopic.append(logClient, topic, 0, entries, System.currentTimeMillis());
    }

    /** Makes the versions refuse the application whose replays do not stop at a stored {@link Progress}. */
    public void declareHeldReplay() {
        mark(Map.of(FormatVersion.KEY, FORMAT_OF_HELD_REPLAY));
    }

    /** Returns what {@link ApplicationClock#repeat} needs to repeat some of the application's commits. */
    public Map<String, Long> contributionOfClock(Map<TopicPartition, Commit> latest) {
        return ApplicationClock.contributionIn(
                Commit.decode(latest), definitions().keySet());
    }

    /**
     * Says how far the operators of the application have come. A recalculation stores it as JSON, so the names are part of the format.
     *
     * @param definitions those of the stores, and their names
     * @param atCut the entries of the operators' times, by the numbers of their tasks
     * @param later the same from commits that include all input of the cut. If these are the commits of the cut, it has no further input
     */
    public record Progress(
            Map<String, String> definitions,
            Map<Integer, Map<String, Long>> atCut,
            Map<Integer, Map<String, Long>> later) {}

    /** Returns the progress that two sets of the application's commits show. They may be the same. */
    public Progress progress(Map<TopicPartition, Commit> atCut, Map<TopicPartition, Commit> later) {
        return new Progress(
                StorePairs.neededOf(definitions()),
                DownstreamTimes.ofOperators(Commit.decode(atCut)),
                DownstreamTimes.ofOperators(Commit.decode(later)));
    }

    /** Returns a test for the commits whose times have made results due that a later commit will have. */
    public Predicate<Commit> unfinishedCommits() {
        Set<String> marks = definitions().keySet().stream()
                .map(store -> OperatorTimes.entry(store + OperatorTimes.OLDER))
                .collect(Collectors.toSet());
        return commit -> {
            CommitMetadata metadata = CommitMetadata.decode(commit.metadata());
            return PostponedSteps.areLeft(metadata)
                    || metadata.emittedMs().keySet().stream()
                            .map(name -> name.substring(Math.max(0, name.indexOf(OperatorTimes.PREFIX))))
                            .anyMatch(marks::contains);
        };
    }
}

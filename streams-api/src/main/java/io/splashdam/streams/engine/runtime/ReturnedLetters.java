package io.splashdam.streams.engine.runtime;

import io.splashdam.streams.engine.runtime.ReplayTopic.Page;
import io.splashdam.streams.engine.task.ReplayedLetter;
import io.splashdam.streams.processor.TaskId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Passes the letters of the {@link ReplayTopic} to the tasks of a thread. Owned by that thread. The topic is read in the background. */
final class ReturnedLetters {
    private static final long POLL_MS = 2_000;

    private final ReplayTopic topic;
    private final TaskRegistry registry;
    private final Function<ReplayedLetter, TaskId> owners;

    /** The letters of all threads that have not been deleted. */
    private final Map<String, ReplayedLetter> waiting = new LinkedHashMap<>();

    /** The keys of the waiting letters that belong to this thread. */
    private final Deque<String> own = new ArrayDeque<>();

    /** Without transactions, a letter is deleted only after the commit of its results. These keys wait for that commit. */
    private final List<String> uncommitted = new ArrayList<>();

    private final List<String> committed = new ArrayList<>();
    private Page last = Page.NONE;

    /** All deletions by the earlier owners of the tasks precede this offset. It is -1 until the topic has been read for these tasks. */
    private long inheritedEnd = -1;

    private @Nullable Executor background;
    private @Nullable CompletableFuture<@Nullable Page> request;
    private long requestedMs;
    private long requests;

    /** The number of the last request after which all waiting letters of this thread were known. */
    private long answered;

    ReturnedLetters(ReplayTopic topic, TaskRegistry registry, Function<ReplayedLetter, TaskId> owners) {
        this.topic = topic;
        this.registry = registry;
        this.owners = owners;
    }

    /** Without this call, no letters are read. */
    void attach(Executor reader) {
        background = reader;
    }

    void onTasksChanged() {
        inheritedEnd = -1;
        request = null;
        requestedMs = 0;
        own.clear();
    }

    boolean hasWork() {
        return !own.isEmpty();
    }

    /** Takes what has been read, and starts the next request if it is due. */
    void poll(long nowMs) {
        finishRequest();
        if (Math.abs(nowMs - requestedMs) >= POLL_MS) {
            requestedMs = nowMs;
            beginRequest();
        }
    }

    private void beginRequest() {
        if (request == null && background != null && !registry.tasks().isEmpty()) {
            Page from = last;
            request = CompletableFuture.supplyAsync(() -> topic.read(from), background);
            requests++;
        }
    }

    private void finishRequest() {
        if (request != null && request.isDone()) {
            Page page = request.join();
            request = null;
            if (page != null && take(page)) {
                answered = requests;
            }
        }
    }

    /** Returns true if the letters of this thread are known. */
    private boolean take(Page page) {
        if (page.topicId().isEmpty()) {
            // A broker may not know a new topic yet, so nothing is forgotten.
            return true;
        }
        if (!page.topicId().equals(last.topicId())) {
            waiting.clear();
            inheritedEnd = -1;
        }
        boolean wasKnown = isKnown();
        page.changes().forEach((key, letter) -> waiting.compute(key, (same, old) -> letter.orElse(null)));
        last = new Page(page.topicId(), Map.of(), page.next(), page.logEnd());
        inheritedEnd = inheritedEnd < 0 ? page.logEnd() : inheritedEnd;
        if (!wasKnown || !page.changes().isEmpty()) {
            own.clear();
            waiting.forEach((key, letter) -> {
                if (isKnown() && registry.has(owners.apply(letter))) {
                    own.add(key);
                }
            });
        }
        return isKnown();
    }

    private boolean isKnown() {
        return inheritedEnd >= 0 && last.next() >= inheritedEnd;
    }

    /** Processes letters for one time slice. Returns true if that needs a commit. */
    boolean process(long nowMs) {
        boolean hasChanged = !committed.isEmpty();
        committed.forEach(key -> topic.delete(key, registry.outputs(), nowMs));
        committed.clear();
        while (hasWork() && !(hasChanged && registry.timeSlice().shouldYield())) {
            String key = own.getFirst();
            ReplayedLetter letter = Objects.requireNonNull(waiting.get(key));
            if (!registry.task(owners.apply(letter)).replay(letter)) {
                break;
            }
            registry.localPartitions().drain();
            waiting.remove(own.remove());
            if (registry.outputs().writesWithoutCommit()) {
                uncommitted.add(key);
            } else {
                topic.delete(key, registry.outputs(), nowMs);
            }
            hasChanged = true;
        }
        return hasChanged;
    }

    void onCommitBegun() {
        committed.addAll(uncommitted);
        uncommitted.clear();
    }

    /** Returns a test for whether the tasks have processed all letters that have been replayed until now. */
    BooleanSupplier check() {
        long before = requests;
        return () -> {
            // A paused thread does not poll.
            finishRequest();
            if (answered <= before) {
                beginRequest();
            }
            boolean isIdle = !hasWork() && uncommitted.isEmpty() && committed.isEmpty();
            return background == null || registry.tasks().isEmpty() || (answered > before && isIdle);
        };
    }
}

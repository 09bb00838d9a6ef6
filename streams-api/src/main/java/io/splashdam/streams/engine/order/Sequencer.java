package io.splashdam.streams.engine.order;

import io.splashdam.streams.engine.plan.order.CallStages;
import io.splashdam.streams.engine.plan.order.Depths;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.engine.watermark.WatermarkInput;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the order of records while they pass a task, or all tasks that exchange records in memory. It knows the position
 * of the current record, and lets records wait behind earlier ones whose asynchronous calls are open.
 *
 * <pre>
 *   orders ─► mapAsync ─► │ call 5 (open)  price 6  call 7 (done) │ ─► join      one queue before each
 *   prices ─────────────► │                                       │ ─► table     {@linkplain CallStages stage}
 * </pre>
 *
 * <p>A commit stores the queues, or waits until they are empty (docs/internals/design/operators.md). Where
 * {@linkplain Depths paths of different lengths} meet in memory, exchanged records wait too: for the results of their
 * source record that have a lower depth.
 *
 * <p>Pure. Owned by the stream thread.
 */
public final class Sequencer {
    /** The sources stop while so many records wait. */
    public static final int MAX_WAITING_RECORDS = 8192;

    private final Position current = new Position();
    private final Position child = new Position();
    private final Position resumed = new Position();
    private final TimedPosition timedPosition = new TimedPosition(child);
    private final PostponedSteps postponedSteps = new PostponedSteps();
    private long children;
    private boolean isTentative;

    /** The queue with the index {@code i} leads from stage {@code i} to the next one. */
    private final List<Deque<Ticket>> queues = new ArrayList<>();

    private int waiting;
    private long lastNumber;

    /** Grows when all records that waited at its last increase, and their results, have passed all operators. */
    private long epoch;

    private int waitingFromLastEpoch;
    private @Nullable Ticket releasing;

    /** The ticket from which the next results are derived. Null if they follow the last record that was read. */
    private @Nullable Ticket cause;

    /** The records that wait in exchanges, by stage. Each stage takes its records in order, so each queue is sorted. */
    private final List<Deque<Ticket>> exchanges = new ArrayList<>();

    private int exchanged;

    /** Numbers the records of the log and the punctuations. Only results of the same one are ordered by depth. */
    private int input;

    private Runnable afterRelease = () -> {};

    /** The place of a record in a queue. */
    public static final class Ticket {
        private final Position position;
        private final int stage;
        private final long epoch;
        private final int input;
        private int queue;
        private long number;
        private long children;
        private @Nullable Runnable action;

        private Ticket(Position position, int stage, long epoch, int input) {
            this.input = input;
            this.epoch = epoch;
            this.position = position;
            this.stage = stage;
        }

        public Position position() {
            return position;
        }

        /** Returns the index of the queue in which the record waits now. */
        public int queue() {
            return queue;
        }

        /** Returns a number that grows from the head of that queue to its tail. */
        public long number() {
            return number;
        }

        /** Sets what is done when it is the record's turn. Until then, all later records wait. */
        public void complete(Runnable whenDue) {
            action = whenDue;
        }

        /** All tickets that a restart has restored have the same input, so their source records are compared too. */
        private boolean follows(@Nullable Ticket other) {
            return other != null
                    && input == other.input
                    && position.hasSourceRecordOf(other.position)
                    && position.compareTo(other.position) > 0;
        }
    }

    /** Leads from one stage to a later one. */
    public final class Barrier {
        private final int from;
        private final int to;

        private Barrier(int from, int to) {
            this.from = from;
            this.to = to;
        }

        /** Returns true if no record waits, so that the next one needs no ticket. */
        public boolean isOpen() {
            return areEmpty(from, to);
        }

        /** Reserves a place for the current record. */
        public Ticket reserve() {
            return reserve(from);
        }

        /** Reserves a place in the queue of this barrier that is closest to the one with this index. */
        public Ticket reserve(int queue) {
            Ticket ticket = newTicket(nextChild(from).copy(), to);
            waitingFromLastEpoch += ticket.epoch < epoch ? 1 : 0;
            enqueue(ticket, Math.max(from, Math.min(queue, to - 1)));
            waiting++;
            return ticket;
        }

        /** Runs an action now, or behind the records that wait. */
        public void run(Runnable action) {
            if (isOpen()) {
                action.run();
            } else {
                reserve().complete(action);
            }
        }
    }

    /**
     * Keeps a hold until the records that it has released have passed all operators. If a retry passes the record of 12:00
     * to a call, later windows stay at 12:00 although the retry no longer has that record.
     *
     * <p>Each record that waits is of the present {@link #epoch} or of the last one. So the least hold of these two epochs covers it.
     */
    public final class DelayedHold {
        private long seenEpoch;
        private long latestMs = WatermarkInput.NONE;
        private long inEpochMs = WatermarkInput.NONE;
        private long inLastEpochMs = WatermarkInput.NONE;

        /** Notes the present hold, and returns the one that applies. Called between records. */
        public long update(long heldMs) {
            if (isSettled()) {
                set(heldMs);
            } else if (seenEpoch != epoch) {
                inLastEpochMs = seenEpoch + 1 == epoch ? inEpochMs : latestMs;
                inEpochMs = latestMs;
            }
            seenEpoch = epoch;
            latestMs = heldMs;
            inEpochMs = Math.min(inEpochMs, heldMs);
            return heldMs();
        }

        public long heldMs() {
            return Math.min(inEpochMs, inLastEpochMs);
        }

        /** Sets the hold that applies to all records that wait. */
        public void set(long heldMs) {
            seenEpoch = epoch;
            latestMs = heldMs;
            inEpochMs = heldMs;
            inLastEpochMs = heldMs;
        }
    }

    /** Returns a barrier. It is always open unless {@code to} is the later stage. */
    public Barrier barrier(int from, int to) {
        while (queues.size() < to) {
            queues.add(new ArrayDeque<>());
        }
        return new Barrier(from, to);
    }

    private Ticket newTicket(Position position, int stage) {
        return releasing == null
                ? new Ticket(position, stage, epoch, input)
                : new Ticket(position, stage, releasing.epoch, releasing.input);
    }

    private void enqueue(Ticket ticket, int queue) {
        ticket.queue = queue;
        ticket.number = nextNumber();
        queues.get(queue).add(ticket);
    }

    /** Returns a number that is greater than that of each ticket so far. */
    public long nextNumber() {
        return ++lastNumber;
    }

    /** Continues from a committed {@link #lowerBound}, so that held records re-enter behind the records before them. */
    public void resume(CommitMetadata committed) {
        Position lowerBound = MergeState.decode(committed.order()).lowerBound();
        isTentative = lowerBound.compareTo(current) > 0 ? MergeState.isTentative(committed) : isTentative;
        current.set(Position.max(current, lowerBound));
        resumed.set(current);
        // The last record of the earlier run may have had results, which punctuations have to follow.
        children = Math.max(children, current.length() > 0 ? 1 : 0);
        if (PostponedSteps.areLeft(committed)) {
            children = committed.emittedMs().getOrDefault(PostponedSteps.ENTRY, 0L);
            postponedSteps.resume();
        }
    }

    /** Returns true if nothing has been processed since {@link #resume}. */
    public boolean isAtResumed() {
        return current.hasSourceRecordOf(resumed) && postponedSteps.isEmpty() && waiting == 0;
    }

    /** Adds an entry to the metadata of an offset if steps are left. */
    public void addEntry(Map<String, Long> entries) {
        if (!postponedSteps.isEmpty()) {
            entries.put(PostponedSteps.ENTRY, children);
        }
    }

    public PostponedSteps postponedSteps() {
        return postponedSteps;
    }

    /** Called before a record of a source is processed. */
    public void begin(Position position) {
        current.set(position);
        children = 0;
    }

    /** Lets the next results follow all results of the last record or punctuation, at any depth. */
    public void beginPunctuation() {
        if (children > 0) {
            current.skipResults();
            children = 0;
        }
    }

    /** Returns true if the last record may be an outlier, so that later results can precede the {@link #lowerBound}. */
    public boolean isTentative() {
        return isTentative;
    }

    public void setTentative(boolean isOn) {
        isTentative = isOn;
    }

    /** Called before the time of a node advances. A record that is released behind the node's stage is not the cause. */
    public void beginAdvance(int stage) {
        if (cause != null && cause.stage > stage) {
            cause = null;
        }
    }

    /** Returns the position of the last record that the sources have read. */
    public Position lastRead() {
        return current.copy();
    }

    /**
     * Advances {@link #timedPosition} to the next record that a node of a stage forwards, and returns its position. A record
     * that the node has held follows all that have reached the stage, and precedes those that still wait before it.
     */
    public Position nextChild(int stage) {
        Ticket next = nextWaiting(cause == null ? 0 : cause.stage, stage);
        if (next != null) {
            return child.set(next.position);
        }
        return cause == null ? child.setChild(current, children++) : child.setChild(cause.position, cause.children++);
    }

    /** Returns the timed position of the last derived record. It is always the same object. */
    public TimedPosition timedPosition() {
        return timedPosition;
    }

    /** Returns a position that is not after any later result, including those of the records that wait. */
    public Position lowerBound() {
        Position least = current;
        for (Deque<Ticket> queue : queues) {
            least = queue.isEmpty() ? least : Position.min(least, queue.getFirst().position);
        }
        return least.sourceRecord();
    }

    /** Runs the actions whose turn has come. Returns true if there were any. */
    public boolean release() {
        boolean hasReleased = false;
        for (int i = 0; i < queues.size(); i++) {
            Deque<Ticket> queue = queues.get(i);
            for (Ticket first = queue.peek(); first != null && first.action != null; first = queue.peek()) {
                queue.remove();
                hasReleased = true;
                if (areEmpty(i + 1, first.stage)) {
                    waiting--;
                    waitingFromLastEpoch -= first.epoch < epoch ? 1 : 0;
                    run(first, true);
                } else {
                    enqueue(first, i + 1);
                    deliverExchanged();
                }
            }
        }
        if (waitingFromLastEpoch == 0 && releasing == null && exchanged == 0) {
            epoch++;
            waitingFromLastEpoch = waiting;
        }
        return hasReleased;
    }

    private void run(Ticket ticket, boolean hasWaitedForCall) {
        Ticket outerCause = cause;
        Ticket outer = releasing;
        releasing = ticket;
        try {
            cause = ticket;
            Objects.requireNonNull(ticket.action).run();
            if (hasWaitedForCall) {
                deliverExchanged();
                afterRelease.run();
            }
        } finally {
            releasing = outer;
            cause = outerCause;
        }
    }

    /** Sets what is done after each record that has waited. */
    public void afterRelease(Runnable action) {
        afterRelease = action;
    }

    /** Returns true if all records so far have passed all operators. */
    public boolean isSettled() {
        return waiting == 0 && releasing == null && exchanged == 0;
    }

    /**
     * Queues the delivery of a record that a node of a stage writes to an exchange. No hold ends while it waits.
     *
     * @param needsPosition false if the tasks have no calls and write no positions
     */
    public void exchange(int stage, boolean needsPosition, Runnable delivery) {
        while (exchanges.size() <= stage) {
            exchanges.add(new ArrayDeque<>());
        }
        Ticket ticket = newTicket(needsPosition ? nextChild(stage).copy().addDepth(1) : Position.FIRST, stage);
        ticket.complete(delivery);
        exchanges.get(stage).add(ticket);
        exchanged++;
    }

    /** Called after a record of the log, a punctuation or a flush. Delivers the exchanged records that are due. */
    public void finish() {
        deliverExchanged();
        input++;
    }

    private void deliverExchanged() {
        // Later stages come first, so that no record passes a barrier while an earlier one is due behind that barrier.
        for (int stage = exchanges.size() - 1; exchanged > 0 && stage >= 0; stage--) {
            Ticket first = exchanges.get(stage).peek();
            if (first != null && isDue(first)) {
                exchanges.get(stage).remove();
                exchanged--;
                run(first, false);
                stage = exchanges.size();
            }
        }
    }

    /** Returns true if no earlier result of the same record can still reach the stage of an exchanged record. */
    private boolean isDue(Ticket ticket) {
        for (int i = 0; i < ticket.stage; i++) {
            if (ticket.follows(queues.get(i).peek())
                    || ticket.follows(exchanges.get(i).peek())) {
                return false;
            }
        }
        return true;
    }

    /** Returns true if records wait in exchanges. A commit cannot store them. */
    public boolean hasExchanged() {
        return exchanged > 0;
    }

    private boolean areEmpty(int from, int to) {
        return nextWaiting(from, to) == null;
    }

    /** Returns the ticket between two stages that is closest to the later one. */
    private @Nullable Ticket nextWaiting(int from, int to) {
        for (int i = to - 1; i >= from; i--) {
            if (!queues.get(i).isEmpty()) {
                return queues.get(i).getFirst();
            }
        }
        return null;
    }

    /** Returns true if records may have to wait. */
    public boolean hasBarriers() {
        return !queues.isEmpty();
    }

    public boolean isEmpty() {
        return waiting == 0;
    }

    /** Returns the number of tickets in all queues. */
    public int waiting() {
        return waiting;
    }

    public boolean isFull() {
        return waiting >= MAX_WAITING_RECORDS;
    }
}

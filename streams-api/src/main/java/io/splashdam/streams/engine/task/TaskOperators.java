package io.splashdam.streams.engine.task;

import io.splashdam.broker.console.WaitingResults;
import io.splashdam.broker.console.WaitingResults.Awaited;
import io.splashdam.streams.engine.metrics.TaskMeter;
import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.OperatorFailure;
import io.splashdam.streams.engine.operator.ReplayTarget;
import io.splashdam.streams.engine.operator.StatelessOperator;
import io.splashdam.streams.engine.operator.WaitingCount;
import io.splashdam.streams.engine.time.TaskClock;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Calls the operators of a {@link Task} between records. Records do not pass this class, because each operator forwards
 * them directly. Owned by the thread that runs the task.
 */
final class TaskOperators {
    /** The end of the input commits when the operators of a task have received this many records. */
    private static final int MAX_CLOSING_RECORDS = 20_000;

    private final Map<String, Operator> operators;
    private final TaskMeter meter;
    private final TaskClock clock;

    /** The result of {@link TaskMeter#calls} when the waiting results were counted. */
    private long countedCalls = -1;

    TaskOperators(Map<String, Operator> operators, TaskMeter meter, TaskClock clock) {
        this.operators = operators;
        this.meter = meter;
        this.clock = clock;
    }

    /** Calls an operator between records. Those without state have nothing to do then. */
    boolean call(String node, Predicate<Operator> method) {
        Operator operator = operators.get(node);
        if (operator == null || operator instanceof StatelessOperator || operator instanceof TopicSink) {
            return false;
        }
        try {
            return meter.of(node).call(() -> method.test(operator));
        } catch (OperatorFailure e) {
            throw e;
        } catch (Exception e) {
            throw new OperatorFailure(node, null, e);
        }
    }

    /** See {@link Operator#nextClosingMs}. */
    long nextClosingMs(String node) {
        Operator operator = operators.get(node);
        return operator == null ? Long.MAX_VALUE : operator.nextClosingMs();
    }

    /** Implements {@link Task#closeOldWindows}. */
    boolean closeOldWindows(String node) {
        long maxRecords = meter.records() + MAX_CLOSING_RECORDS;
        for (long lastMs = -1; meter.records() < maxRecords; ) {
            long nextMs = nextClosingMs(node);
            if (nextMs <= lastMs || nextMs == Long.MAX_VALUE) {
                return true;
            }
            call(node, operator -> operator.onWatermark(nextMs));
            lastMs = nextMs;
        }
        return false;
    }

    /** Implements {@link Task#countWaitingResults}. */
    void countWaitingResults(boolean usesWatermarks) {
        if (meter.calls() == countedCalls) {
            return;
        }
        Map<String, WaitingResults> byNode = new HashMap<>();
        for (String node : operators.keySet()) {
            WaitingCount count = new WaitingCount();
            call(node, operator -> {
                operator.countWaiting(count);
                return false;
            });
            if (count.count() > 0) {
                long timeMs = count.firstReleaseMs();
                Awaited ofInput = usesWatermarks ? Awaited.WATERMARK : Awaited.RECORD;
                Awaited awaited = clock.of(node).postpones(timeMs) ? Awaited.EARLIER_RECORDS : ofInput;
                byNode.put(node, new WaitingResults(count.count(), count.hasMore(), timeMs, awaited));
            }
        }
        meter.setWaitingResults(byNode);
        countedCalls = meter.calls();
    }

    Stream<ReplayTarget> replayTargets() {
        return operators.values().stream().map(Operator::replayTarget).filter(Objects::nonNull);
    }

    void close() {
        operators.forEach((node, operator) -> meter.of(node).run(operator::close));
    }
}

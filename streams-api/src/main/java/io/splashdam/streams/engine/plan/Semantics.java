package io.splashdam.streams.engine.plan;

import io.splashdam.streams.engine.plan.order.InputWait;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.task.TaskOrder;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import org.jspecify.annotations.Nullable;

/**
 * Holds the settings that decide how an application is planned.
 *
 * @param isByTime true for {@code processing.order=time}
 * @param waitsForPartitions false for {@code max.task.idle.ms=-1}
 * @param inputWaitMs {@code late.records.wait.ms}, or {@link InputWait#UNLIMITED} in a backfill
 * @param exchange the setting; null if the planner chooses
 * @param defaultExchange what suits the log and the clients
 * @param hasOwnPartitioner true if the producer has a partitioner of the application
 */
public record Semantics(
        String applicationId,
        boolean isByTime,
        boolean waitsForPartitions,
        ProcessingGuarantee guarantee,
        long inputWaitMs,
        @Nullable ExchangeMode exchange,
        ExchangeMode defaultExchange,
        boolean hasOwnPartitioner,
        DefaultSerdes serdes,
        ThreadPlan.Setting threads) {
    /** Returns the semantics of an embedded application with the order that its serdes' settings name. Its inputs hold no time. */
    public static Semantics embedded(String applicationId, @Nullable ExchangeMode exchange, DefaultSerdes serdes) {
        return new Semantics(
                applicationId,
                TaskOrder.isByTime(serdes.appConfigs()),
                true,
                ProcessingGuarantee.EXACTLY_ONCE,
                0,
                exchange,
                ExchangeMode.LOCAL,
                false,
                serdes,
                ThreadPlan.Setting.ONE);
    }

    /** Returns the semantics of Kafka Streams: the order of arrival, and repartition topics. */
    public static Semantics ofKafkaStreams(String applicationId, DefaultSerdes serdes) {
        return new Semantics(
                applicationId,
                false,
                true,
                ProcessingGuarantee.EXACTLY_ONCE,
                0,
                ExchangeMode.TOPIC,
                ExchangeMode.TOPIC,
                false,
                serdes,
                ThreadPlan.Setting.ONE);
    }

    /** Returns true if a topology runs in the order of time, which watermarks and timers imply. */
    public boolean keepsOrder(ExchangeMode used, ProcessorTopology topology) {
        return topology.hasWatermarks()
                || topology.hasTimers()
                || (isByTime
                        && waitsForPartitions
                        && (used != ExchangeMode.TOPIC
                                || topology.repartitions().isEmpty()));
    }
}

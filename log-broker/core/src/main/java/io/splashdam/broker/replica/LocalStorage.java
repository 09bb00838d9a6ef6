package io.splashdam.broker.replica;

import io.splashdam.broker.config.DynamicBrokerConfig;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.metrics.TopicMetrics;
import io.splashdam.broker.partition.Partitions;
import io.splashdam.broker.ring.Ring;

/**
 * Holds the components that store the replicas of a broker.
 *
 * @param directory the recovered data directory
 * @param partitions the open replicas
 * @param ring appends to them
 * @param config the settings of the broker
 * @param traffic counts the records of leaders
 */
public record LocalStorage(
        LogDirectory directory, Partitions partitions, Ring ring, DynamicBrokerConfig config, TopicMetrics traffic) {}

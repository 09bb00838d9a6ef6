package io.splashdam.console.placement;

import java.util.List;
import org.apache.kafka.common.TopicPartition;

/**
 * A partition to be placed. Immutable.
 *
 * @param replicas the current replicas; the first is the preferred leader
 * @param factor the number of replicas that it must have
 */
public record Placement(TopicPartition id, List<Integer> replicas, List<Integer> isr, long sizeBytes, int factor) {}

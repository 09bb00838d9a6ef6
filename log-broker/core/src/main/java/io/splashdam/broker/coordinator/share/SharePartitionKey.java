package io.splashdam.broker.coordinator.share;

import java.util.UUID;

/** Identifies a share partition: a partition of a topic as one share group sees it. */
public record SharePartitionKey(String groupId, UUID topicId, int partition) {}

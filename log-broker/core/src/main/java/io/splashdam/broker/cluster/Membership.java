package io.splashdam.broker.cluster;

import java.util.Map;

/**
 * Holds the part of the metadata that only a cluster has.
 *
 * @param metadataOffset the offset of the last metadata record that the image contains
 * @param brokers all registered brokers by id, including the fenced ones
 * @param voterCount the number of controllers in the quorum, or 0 if it is not known
 */
public record Membership(long metadataOffset, Map<Integer, BrokerImage> brokers, int voterCount) {}

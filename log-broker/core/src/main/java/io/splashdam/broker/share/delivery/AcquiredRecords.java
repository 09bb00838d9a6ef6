package io.splashdam.broker.share.delivery;

/** Describes consecutive records that a member receives. The first delivery has the count 1. */
public record AcquiredRecords(OffsetRange offsets, int deliveryCount) {}

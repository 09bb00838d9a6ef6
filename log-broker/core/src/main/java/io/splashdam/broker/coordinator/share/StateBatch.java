package io.splashdam.broker.coordinator.share;

/** Holds the stored state of the records from {@code firstOffset} to {@code lastOffset}, both inclusive. */
public record StateBatch(long firstOffset, long lastOffset, DeliveryState state, int deliveryCount) {}

package io.splashdam.broker.controller;

/** Specifies the permitted direction of a change of a feature level (KIP-584). */
public enum FeatureChange {
    /** The level may only increase. */
    UPGRADE,
    /** The level may decrease if no metadata is lost. No feature of this broker loses metadata. */
    SAFE_DOWNGRADE,
    /** The level may decrease even if metadata is lost. */
    UNSAFE_DOWNGRADE
}

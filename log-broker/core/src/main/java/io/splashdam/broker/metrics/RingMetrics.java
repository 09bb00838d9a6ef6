package io.splashdam.broker.metrics;

import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricSource;
import io.splashdam.broker.ring.Ring;
import io.splashdam.broker.ring.RingUsage;

/** Provides metrics about the use of the ring and of the queue between its append and flush threads. */
public record RingMetrics(Ring ring) implements MetricSource {
    @Override
    public void writeTo(MetricPage page) {
        RingUsage use = ring.usage();
        page.bound("ring.slots", use.usedSlots(), use.slots());
        page.bound("ring.max.bytes", use.bytes(), use.maxBytes());
        page.bound("ring.handoff", use.flushQueueBytes(), use.flushQueueMaxBytes());
        page.gauge("splashdam_ring_handoff_groups", "Groups of written appends that wait for the flush thread.")
                .add(use.flushQueueGroups());
        page.counter(
                        "splashdam_ring_refusals_total",
                        "Appends that had to wait because the ring was full; if this grows, the disk is the"
                                + " bottleneck.")
                .add(use.rejections());
    }
}

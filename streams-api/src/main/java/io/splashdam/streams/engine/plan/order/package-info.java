/**
 * Plans where an application has to keep the order of its pipeline, and for which records its time waits (docs/internals/order.md#the-order).
 *
 * <pre>
 *   OrderedApplication ─► PipelineGraph ─► Observers ─► OrderedTopics, ExchangeOrder, CallStages ─┬─► OrderPlan
 *                                                    └► HoldGraph, InputHoldPlan ─────────────────┘
 * </pre>
 *
 * <p>The planner creates an {@code OrderPlan} once, and tasks read it. The package therefore lies below the tasks, unlike the rest of
 * the planner. It has no threads, clocks or I/O.
 */
@NullMarked
package io.splashdam.streams.engine.plan.order;

import org.jspecify.annotations.NullMarked;

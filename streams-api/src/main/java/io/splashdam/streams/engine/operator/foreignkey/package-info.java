/**
 * Joins of two tables by a foreign key in the values of the left table (KIP-213). The DSL builds the layout of
 * Kafka Streams, with the same messages.
 *
 * <pre>
 *   left ─► SubscriptionSender ══ foreign key ══► SubscriptionReceiver (stores it) ─► SubscriptionJoin (right) ─┐
 *                                        right ─► ForeignTableJoin (sends to all subscribers) ───────────────┤
 *   result ◄─ ResponseJoin (drops outdated responses) ◄══ key and partition of the left row ════════════════┘
 * </pre>
 *
 * <p>For a new join, the planner replaces the first operator by a {@code RowSender}, and the last one by a
 * {@code ResultJoin} in new tasks (docs/internals/order.md#the-planner).
 *
 * <p>Operators are owned by the task's thread.
 */
@NullMarked
package io.splashdam.streams.engine.operator.foreignkey;

import org.jspecify.annotations.NullMarked;

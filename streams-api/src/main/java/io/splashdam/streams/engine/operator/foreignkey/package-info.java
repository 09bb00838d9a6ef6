/**
 * Joins of two tables by a foreign key in the values of the left table (KIP-213). The partitions of both tables
 * exchange the same messages as in Kafka Streams.
 *
 * <pre>
 *   left ─► SubscriptionSender ══ foreign key ══► SubscriptionReceiver (stores it) ─► SubscriptionJoin (right) ─┐
 *                                        right ─► ForeignTableJoin (sends to all subscribers) ───────────────┤
 *   result ◄─ ResponseJoin (drops outdated responses) ◄══ key and partition of the left row ════════════════┘
 * </pre>
 *
 * <p>Operators are owned by the task's thread.
 */
@NullMarked
package io.splashdam.streams.engine.operator.foreignkey;

import org.jspecify.annotations.NullMarked;

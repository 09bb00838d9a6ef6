/**
 * Starts, stops and kills instances under load, and checks that the output equals that of a single instance.
 *
 * <pre>
 *   Feeder ─► in ─┬─► fold by key ─────────────────► folded     the same sequence per key as without disturbance
 *                 ├─► count by window and key ──────► windowed   1, 2, 3 … for each
 *                 └─► new key ─► repartition ─► count ─► counted    1, 2, 3 … for each key
 *   Instance × 1…4: own JVM, own state directory ◄─ started, stopped, kill -9
 * </pre>
 */
package io.splashdam.streams.group;

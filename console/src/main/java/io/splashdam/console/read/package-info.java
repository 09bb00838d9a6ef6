/**
 * Reads records from the leaders of their partitions, with limited memory and CPU time. Unlike a consumer, it never waits
 * for a failover, and it continues after damage: what it cannot read is reported. A reader belongs to one request.
 */
@NullMarked
package io.splashdam.console.read;

import org.jspecify.annotations.NullMarked;

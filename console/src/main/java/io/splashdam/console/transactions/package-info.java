/**
 * Shows open transactions with what they hold back, and aborts them. It runs on the threads of the requests. The state of the
 * check belongs to the thread that takes a snapshot.
 */
@NullMarked
package io.splashdam.console.transactions;

import org.jspecify.annotations.NullMarked;

/** Implements the APIs for the records and the state of share partitions (KIP-932). */
@NullMarked
package io.splashdam.server.api.share;

import org.jspecify.annotations.NullMarked;

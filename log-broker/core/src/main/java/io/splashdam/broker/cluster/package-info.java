/**
 * An immutable image of the cluster metadata, and the error codes of Kafka's protocol. All other packages may use them.
 */
@NullMarked
package io.splashdam.broker.cluster;

import org.jspecify.annotations.NullMarked;

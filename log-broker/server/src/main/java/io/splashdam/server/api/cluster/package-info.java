/**
 * Implements the APIs with which clients discover the cluster and report their metrics, and administrators manage leaders,
 * replicas, voters and features. In a cluster, {@link ForwardedApi} passes the requests of administrators to the controller.
 */
@NullMarked
package io.splashdam.server.api.cluster;

import org.jspecify.annotations.NullMarked;

/**
 * The controller: creates, deletes and configures topics, and stores the settings of brokers and groups. All metadata
 * is kept in the metadata log.
 *
 * <pre>
 *   api ─► Controller (thread "metadata") ─► MetadataShard ─► quorum ─► replay ─► ClusterImage ─► MetadataListener
 * </pre>
 *
 * <p>{@link io.splashdam.broker.controller.MetadataShard} is pure. Its state changes only by replaying commands.
 */
@NullMarked
package io.splashdam.broker.controller;

import org.jspecify.annotations.NullMarked;

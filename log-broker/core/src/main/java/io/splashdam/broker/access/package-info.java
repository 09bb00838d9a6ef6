/**
 * Decides what clients may do, and records refusals and changes in the audit log.
 *
 * <pre>
 *   ACLs of the current image ─► AclIndex ─► Authorizer ─► Permissions of one Caller ─ refusal ─► AuditLog
 * </pre>
 *
 * <p>{@code BrokerSecurity} holds these components of a broker, with the {@code Authentication} that identifies its callers.
 *
 * <p>All classes are thread-safe. Each decision uses one immutable index, so it never sees a part of a change.
 */
@NullMarked
package io.splashdam.broker.access;

import org.jspecify.annotations.NullMarked;

package io.splashdam.broker.access;

import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.observe.EventLine;
import org.jspecify.annotations.Nullable;

/**
 * Tells what one client may do under the current ACLs. The methods named {@code authorize} record a refusal in the audit log. Those named
 * {@code allows} do not; they filter lists and test alternatives. Thread-safe.
 */
public final class Permissions {
    private final Authorizer authorizer;
    private final Caller caller;
    private final Owner owner;
    private final boolean isUnrestricted;

    Permissions(Authorizer authorizer, Caller caller, boolean isUnrestricted) {
        this.authorizer = authorizer;
        this.caller = caller;
        this.owner = caller.owner();
        this.isUnrestricted = isUnrestricted;
    }

    /** Returns the client. */
    public Caller caller() {
        return caller;
    }

    /** Returns the owner of the state that the client creates. */
    public Owner owner() {
        return owner;
    }

    /** Returns whether the client is a super user, or ACLs are not enforced. */
    public boolean isUnrestricted() {
        return isUnrestricted;
    }

    /** Returns the {@link AclOperation#bit bits} of all operations that are allowed on a resource. */
    public int operations(ResourceType type, String name) {
        return isUnrestricted ? AclIndex.EVERY_OPERATION : authorizer.index().operations(caller, type, name);
    }

    /** Returns whether an operation is allowed. */
    public boolean allows(AclOperation operation, ResourceType type, String name) {
        return (operations(type, name) & operation.bit()) != 0;
    }

    /** Returns whether an operation on the cluster is allowed. */
    public boolean allowsCluster(AclOperation operation) {
        return allows(operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    /** Returns whether the client may learn that a topic exists. */
    public boolean allowsDescribing(String topic) {
        return allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic);
    }

    /** Returns whether the client may read a subject of the schema registry. Those without a topic contain shared types. */
    public boolean allowsSubject(String subject) {
        String topic = topicOfSubject(subject);
        return topic == null || allowsDescribing(topic) || allowsCluster(AclOperation.ALTER);
    }

    /** Returns {@code T} for the subjects {@code T-key} and {@code T-value}, and otherwise null. */
    public static @Nullable String topicOfSubject(String subject) {
        return subject.endsWith("-key") || subject.endsWith("-value")
                ? subject.substring(0, subject.lastIndexOf('-'))
                : null;
    }

    /** Returns whether an operation that the client has requested is allowed. */
    public boolean authorize(AclOperation operation, ResourceType type, String name) {
        boolean isAllowed = allows(operation, type, name);
        if (!isAllowed) {
            authorizer
                    .audit()
                    .refusal(withCaller(EventLine.of("access.denied")
                            .with("operation", operation)
                            .with("type", type)
                            .with("name", name)));
        }
        return isAllowed;
    }

    /** Authorizes an operation on a topic. */
    public boolean authorizeTopic(AclOperation operation, String name) {
        return authorize(operation, ResourceType.TOPIC, name);
    }

    /** Authorizes an operation on a group. */
    public boolean authorizeGroup(AclOperation operation, String id) {
        return authorize(operation, ResourceType.GROUP, id);
    }

    /** Authorizes an operation on a transactional id. */
    public boolean authorizeTransaction(AclOperation operation, String id) {
        return authorize(operation, ResourceType.TRANSACTIONAL_ID, id);
    }

    /** Authorizes an operation on the cluster. */
    public boolean authorizeCluster(AclOperation operation) {
        return authorize(operation, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME);
    }

    /** Authorizes the creation or deletion of a topic, which can also be allowed on the cluster. */
    public boolean authorizeClusterOrTopic(AclOperation operation, String name) {
        return allowsCluster(operation) || authorizeTopic(operation, name);
    }

    /** Authorizes an idempotent producer, which needs WRITE on any topic or IDEMPOTENT_WRITE on the cluster (KIP-679). */
    public boolean authorizeIdempotence() {
        return isUnrestricted
                || authorizer.index().allowsWritingAnyTopic(caller)
                || authorizeCluster(AclOperation.IDEMPOTENT_WRITE);
    }

    /** Records a change that this client has made. Does nothing for anonymous clients of a broker without ACLs. */
    public void audit(EventLine change) {
        if (authorizer.isEnabled() || !caller.principal().equals(Caller.ANONYMOUS)) {
            authorizer.audit().change(withCaller(change));
        }
    }

    private EventLine withCaller(EventLine event) {
        return event.with("principal", caller.principal())
                .with("address", caller.address().getHostAddress())
                .with("listener", caller.listener());
    }
}

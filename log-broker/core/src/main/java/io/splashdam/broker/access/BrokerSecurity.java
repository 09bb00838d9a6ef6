package io.splashdam.broker.access;

import io.splashdam.broker.cluster.security.AclOperation;
import java.util.function.Predicate;

/** Holds the components that decide what the clients of a broker may do. */
public record BrokerSecurity(Authentication authentication, Authorizer authorizer, AuditLog audit) {
    /** Returns the users who may read the status and the metrics. */
    public HttpUsers monitors() {
        return users(user -> user.authorizeCluster(AclOperation.DESCRIBE));
    }

    /** Returns the users who may read the state of the application with this group id. */
    public HttpUsers readersOf(String group) {
        return users(user -> user.authorizeGroup(AclOperation.READ, group));
    }

    /** Returns the users whose permissions pass a test. */
    public HttpUsers users(Predicate<Permissions> isAllowed) {
        return new BrokerHttpUsers(authentication, authorizer, audit, isAllowed);
    }
}

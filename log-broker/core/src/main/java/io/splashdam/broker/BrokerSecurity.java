package io.splashdam.broker;

import io.splashdam.broker.access.AuditLog;
import io.splashdam.broker.access.Authorizer;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.cluster.security.AclOperation;

/** Holds the components that decide what the clients of a broker may do. */
record BrokerSecurity(Authentication authentication, Authorizer authorizer, AuditLog audit) {
    /** Returns the users who may read the status and the metrics. */
    BrokerHttpUsers monitors() {
        return new BrokerHttpUsers(
                authentication, authorizer, audit, user -> user.authorizeCluster(AclOperation.DESCRIBE));
    }

    /** Returns the users who may read the state of the application with this group id. */
    HttpUsers readersOf(String group) {
        return new BrokerHttpUsers(
                authentication, authorizer, audit, user -> user.authorizeGroup(AclOperation.READ, group));
    }
}

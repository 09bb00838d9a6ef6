package io.splashdam.registry;

import io.splashdam.broker.access.Caller;
import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.console.Page;

/**
 * Applies the ACLs of the broker to one user. The subjects {@code T-key} and {@code T-value} belong to the topic {@code T}.
 * Other subjects contain shared types, which every user may read.
 *
 * @param canLogIn true if the connection would accept a password
 */
record Access(Permissions permissions, boolean canLogIn) {
    boolean mayRead(String subject) {
        return permissions.allowsSubject(subject);
    }

    void requireRead(String subject) {
        requireOnTopic(mayRead(subject), AclOperation.DESCRIBE, String.valueOf(Permissions.topicOfSubject(subject)));
    }

    void requireRegister(String subject) {
        String topic = Permissions.topicOfSubject(subject);
        if (topic == null) {
            requireAdministrator();
        } else {
            requireOnTopic(permissions.allowsCluster(AclOperation.ALTER), AclOperation.WRITE, topic);
        }
    }

    private void requireOnTopic(boolean isAllowed, AclOperation operation, String topic) {
        if (!isAllowed && !permissions.authorizeTopic(operation, topic)) {
            throw denied(operation + " on the topic " + topic);
        }
    }

    void requireAdministrator() {
        if (!permissions.authorizeCluster(AclOperation.ALTER)) {
            throw denied("ALTER on the cluster");
        }
    }

    Refusal denied(String permission) {
        boolean isAnonymous = permissions.caller().principal().equals(Caller.ANONYMOUS);
        return new Refusal(
                isAnonymous && canLogIn ? HttpGuard.UNAUTHORIZED : Page.FORBIDDEN,
                "Not authorized: this requires " + permission + ".");
    }
}

package io.splashdam.console.http;

import io.splashdam.broker.access.AuditLog;
import io.splashdam.broker.access.Caller;
import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.console.HttpQuotas;
import io.splashdam.broker.console.Page;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.quota.QuotaType;
import java.util.Locale;
import java.util.function.Supplier;

/** Represents the sender of a request. Thread-safe. */
public final class User {
    private final Permissions permissions;
    private final AuditLog audit;
    private final HttpQuotas quotas;
    private final boolean isLocal;
    private final boolean canLogIn;

    User(Permissions permissions, AuditLog audit, HttpQuotas quotas, boolean isLocal, boolean canLogIn) {
        this.permissions = permissions;
        this.audit = audit;
        this.quotas = quotas;
        this.isLocal = isLocal;
        this.canLogIn = canLogIn;
    }

    public Permissions permissions() {
        return permissions;
    }

    public Caller caller() {
        return permissions.caller();
    }

    /** Returns true if the user has not logged in. */
    public boolean isAnonymous() {
        return caller().principal().equals(Caller.ANONYMOUS);
    }

    /** Returns true if the user has neither logged in nor is on this machine. */
    public boolean isReadOnly() {
        return isAnonymous() && !isLocal;
    }

    /** Returns whether an operation is allowed, without an entry in the audit log. */
    public boolean allows(AclOperation operation, ResourceType type, String name) {
        return permissions.allows(operation, type, name);
    }

    /** Returns whether the user has a permission, without an entry in the audit log. */
    public boolean allows(Permission permission) {
        return allows(permission.operation(), permission.type(), permission.name());
    }

    /** Returns whether the user may read a subject of the schema registry. */
    public boolean allowsSubject(String subject) {
        return permissions.allowsSubject(subject);
    }

    /** Throws a {@link Refusal}, and writes it to the audit log, unless an operation is allowed. */
    public void require(AclOperation operation, ResourceType type, String name) {
        if (!permissions.authorize(operation, type, name)) {
            String resource = type.name().toLowerCase(Locale.ROOT).replace('_', ' ');
            throw new Refusal(
                    canLogIn && isAnonymous() ? HttpGuard.UNAUTHORIZED : Page.FORBIDDEN,
                    "Not authorized: this requires " + operation + " on the " + resource
                            + (type == ResourceType.CLUSTER ? "" : " " + name) + ".");
        }
    }

    /** Requires a permission in the same way. */
    public void require(Permission permission) {
        require(permission.operation(), permission.type(), permission.name());
    }

    /** Counts an amount for a quota, or throws a {@link Refusal} if that is exceeded already. */
    public void admit(QuotaType type, double amount) {
        try {
            quotas.admit(type, caller().user(), amount);
        } catch (HttpQuotas.Exceeded e) {
            throw refusal(e);
        }
    }

    /** Counts an amount that has been used. Returns false if the quota is exceeded. */
    public boolean charge(QuotaType type, double amount) {
        return quotas.charge(type, caller().user(), amount) == 0;
    }

    /** Runs a request within {@code request_percentage}. */
    public Page timed(Supplier<Page> request) {
        try {
            return quotas.timed(caller().user(), request);
        } catch (HttpQuotas.Exceeded e) {
            throw refusal(e);
        }
    }

    private static Refusal refusal(HttpQuotas.Exceeded quota) {
        return new Refusal(Page.TOO_MANY_REQUESTS, String.valueOf(quota.getMessage()), quota.seconds);
    }

    /** Writes a change to the audit log, also for a user who has not logged in. */
    public void audit(EventLine change) {
        audit.change(change.with("principal", caller().principal())
                .with("address", caller().address().getHostAddress())
                .with("listener", caller().listener()));
    }
}

package io.splashdam.server.api.request;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.Acl;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.observe.EventLine;

/** Builds the lines of the audit log for changes. docs/reference/metrics.md lists them. */
public final class AuditEvents {
    private AuditEvents() {}

    public static EventLine ofAcl(String event, Acl acl) {
        return EventLine.of(event)
                .with("permission", acl.isAllowed() ? "ALLOW" : "DENY")
                .with("for", acl.principal())
                .with("host", acl.host())
                .with("operation", acl.operation())
                .with("type", acl.type())
                .with("name", acl.name())
                .with("prefixed", acl.isPrefixed());
    }

    public static EventLine ofRequest(String request, Object target) {
        return EventLine.of("admin.changed").with("request", request).with("target", target);
    }

    /** Records a change if it has taken effect, or may still do so because the controller has not responded. Returns the outcome. */
    public static Outcome record(Permissions permissions, EventLine change, boolean validateOnly, Outcome outcome) {
        if (!validateOnly && (outcome.isDone() || outcome.error() == ErrorCode.REQUEST_TIMED_OUT)) {
            permissions.audit(outcome.isDone() ? change : change.with("error", outcome.error()));
        }
        return outcome;
    }
}

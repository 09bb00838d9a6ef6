package io.splashdam.broker.access;

import io.splashdam.broker.observe.EventLine;
import java.net.InetAddress;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Checks HTTP requests against the users and ACLs of the broker in this process. Thread-safe. */
record BrokerHttpUsers(
        Authentication authentication, Authorizer authorizer, AuditLog audit, Predicate<Permissions> isAllowed)
        implements HttpUsers {
    private static final String LISTENER = "HTTP";
    private static final long MAX_VERIFICATION_SECONDS = 5;

    @Override
    public boolean isSecured() {
        return authentication.requiresLogin() || authorizer.isEnabled();
    }

    @Override
    public boolean requiresLogin() {
        return authentication.requiresLogin();
    }

    @Override
    public Verdict check(@Nullable Login login, InetAddress peer) {
        if (login == null) {
            return !authentication.requiresLogin() && allows(Caller.ANONYMOUS, peer)
                    ? Verdict.ALLOWED
                    : Verdict.UNKNOWN_USER;
        }
        try {
            if (authentication
                    .verifyPassword(peer, login.user(), login.password())
                    .orTimeout(MAX_VERIFICATION_SECONDS, TimeUnit.SECONDS)
                    .join()) {
                return allows("User:" + login.user(), peer) ? Verdict.ALLOWED : Verdict.DENIED;
            }
        } catch (CompletionException overloaded) {
            // A remembered password would have been accepted, so this may be a wrong guess.
            auditFailure(login, peer, "too many logins are waiting");
            return Verdict.UNAVAILABLE;
        }
        auditFailure(login, peer, "wrong user or password");
        return Verdict.UNKNOWN_USER;
    }

    private void auditFailure(Login login, InetAddress peer, String reason) {
        audit.refusal(EventLine.of("login.failed")
                .with("listener", LISTENER)
                .with("address", peer.getHostAddress())
                .with("mechanism", "Basic")
                .with("user", login.user())
                .with("reason", reason));
    }

    private boolean allows(String principal, InetAddress peer) {
        return isAllowed.test(authorizer.permissionsOf(new Caller(principal, peer, LISTENER)));
    }

    @Override
    public @Nullable SSLEngine newServerEngine() {
        return authentication.newServerEngine();
    }
}

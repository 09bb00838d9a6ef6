package io.splashdam.server.login;

import io.splashdam.broker.access.AuditLog;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricSource;
import io.splashdam.server.net.Connection;
import java.util.concurrent.atomic.LongAdder;

/** Counts the logins of one listener, and writes the failed ones to the audit log. Thread-safe. */
final class LoginAudit implements MetricSource {
    private final String listener;
    private final AuditLog audit;
    private final LongAdder successes = new LongAdder();
    private final LongAdder failures = new LongAdder();

    LoginAudit(String listener, AuditLog audit) {
        this.listener = listener;
        this.audit = audit;
    }

    void succeeded() {
        successes.increment();
    }

    void failed(Connection connection, String mechanism, String user, String reason) {
        failures.increment();
        audit.refusal(EventLine.of("login.failed")
                .with("listener", listener)
                .with("address", connection.address().getHostAddress())
                .with("mechanism", mechanism)
                .with("user", user)
                .with("reason", reason));
    }

    @Override
    public void writeTo(MetricPage page) {
        page.counter(
                        "kafka_server_socket_server_metrics_successful_authentication_total",
                        "Successful logins, including re-authentications.")
                .add(successes.sum(), "listener", listener);
        page.counter(
                        "kafka_server_socket_server_metrics_failed_authentication_total",
                        "Failed TLS handshakes and logins.")
                .add(failures.sum(), "listener", listener);
    }
}

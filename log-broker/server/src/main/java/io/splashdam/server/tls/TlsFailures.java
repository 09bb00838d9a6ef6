package io.splashdam.server.tls;

import io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertificateException;

/** Describes why a connection has failed. */
public final class TlsFailures {
    private TlsFailures() {}

    /** Returns one line. For a rejected certificate, BoringSSL has the reason only in a cause of its exception. */
    public static String reasonOf(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateException) {
                return "the certificate is not accepted: " + cause.getMessage();
            }
            if (cause instanceof NotSslRecordException) {
                // Its message may contain the received bytes, and with them a password.
                return "the other side does not use TLS";
            }
        }
        return String.valueOf(failure.getMessage());
    }
}

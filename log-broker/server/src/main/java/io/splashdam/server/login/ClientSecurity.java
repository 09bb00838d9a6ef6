package io.splashdam.server.login;

import io.splashdam.broker.config.security.NodeLogin;
import io.splashdam.server.tls.ReloadingTls;
import io.splashdam.server.tls.TlsContexts;
import org.jspecify.annotations.Nullable;

/** Says how this node secures its connections to one listener of the other nodes. Thread-safe. */
public final class ClientSecurity {
    /** Connects without TLS and without a login. */
    public static final ClientSecurity PLAINTEXT = new ClientSecurity(null, null);

    private final @Nullable ReloadingTls tls;
    private final @Nullable NodeLogin login;

    ClientSecurity(@Nullable ReloadingTls tls, @Nullable NodeLogin login) {
        this.tls = tls;
        this.login = login;
    }

    /** Returns the contexts for a new connection, or null without TLS. */
    public @Nullable TlsContexts tls() {
        return tls == null ? null : tls.current();
    }

    /** Begins a login, or returns null without SASL. */
    public @Nullable ClientLogin newLogin() {
        return login == null ? null : new ClientLogin(login);
    }
}

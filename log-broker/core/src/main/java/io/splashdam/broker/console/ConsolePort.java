package io.splashdam.broker.console;

import io.splashdam.broker.config.ConsoleConfig;
import io.splashdam.broker.config.Endpoint;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Opens the port that {@code console.listener} describes. */
public final class ConsolePort {
    private ConsolePort() {}

    /** Serves a site like {@link Site#serve}. With {@code auto}, a free port replaces one that is in use. */
    public static ConsoleFactory.Server open(Site site, ConsoleConfig config, @Nullable Supplier<SSLEngine> requiredTls)
            throws IOException {
        InetSocketAddress address = address(config);
        try {
            return site.serve(address, config, requiredTls);
        } catch (IOException e) {
            if (!config.isAuto() || !(e.getCause() instanceof BindException)) {
                throw e;
            }
            return site.serve(new InetSocketAddress(address.getAddress(), 0), config, requiredTls);
        }
    }

    /** Returns the address that is tried first. The console must not be off. */
    public static InetSocketAddress address(ConsoleConfig config) {
        Endpoint at = Objects.requireNonNull(config.listen());
        return new InetSocketAddress(at.host().isEmpty() ? "0.0.0.0" : at.host(), at.port());
    }
}

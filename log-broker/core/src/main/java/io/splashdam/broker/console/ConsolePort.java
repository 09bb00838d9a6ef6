package io.splashdam.broker.console;

import io.splashdam.broker.config.ConsoleConfig;
import io.splashdam.broker.config.setting.Endpoint;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import org.jspecify.annotations.Nullable;

/** Opens HTTP ports, such as the one that {@code console.listener} describes. */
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

    /**
     * Opens a server for any handler.
     *
     * @throws IOException if that fails. The message is a single line with the address and a remedy.
     */
    public static ConsoleFactory.Server serve(InetSocketAddress address, ConsoleConfig limits, HttpHandler handler)
            throws IOException {
        String at = address.getHostString() + ":" + address.getPort();
        if (address.isUnresolved()) {
            throw new IOException(
                    "cannot listen on " + at + ": the host name is not known; correct it, or use an IP address");
        }
        ConsoleFactory factory = ServiceLoader.load(ConsoleFactory.class)
                .findFirst()
                .orElseThrow(() -> new IOException("Cannot serve HTTP on " + at
                        + ": splashdam-server is not on the class path. Add the dependency"
                        + " io.splashdam:splashdam-server."));
        return factory.open(address, limits, handler);
    }

    /** Returns the address that is tried first. The console must not be off. */
    public static InetSocketAddress address(ConsoleConfig config) {
        return address(Objects.requireNonNull(config.listen()));
    }

    /** Returns the address to which an endpoint is bound. */
    public static InetSocketAddress address(Endpoint at) {
        return new InetSocketAddress(at.host().isEmpty() ? "0.0.0.0" : at.host(), at.port());
    }
}

package io.splashdam.broker;

import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.console.ConsoleFactory;
import java.io.IOException;

/** Opens the schema registry of a broker. Loaded with {@link java.util.ServiceLoader}, because its module is optional. */
public interface SchemaRegistryFactory {
    /**
     * Opens the port, and returns without reading the schemas.
     *
     * @throws IOException if the address cannot be bound. The message is a single line with the address and a remedy.
     */
    Server open(Broker broker, Endpoint address) throws IOException;

    /** Represents the open port. */
    interface Server extends ConsoleFactory.Server {
        /** Returns a bearer token for applications in this process, which have all permissions. Do not log it. */
        String token();
    }
}

package io.splashdam.worker;

import java.security.Provider;
import java.security.Security;
import java.util.Map;
import javax.security.auth.callback.CallbackHandler;
import javax.security.sasl.SaslClient;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.internals.OAuthBearerSaslClient.OAuthBearerSaslClientFactory;
import org.jspecify.annotations.Nullable;

/**
 * Provides OAUTHBEARER to the worker's copy of kafka-clients, and leaves other clients to the next provider. Java has one
 * list of SASL providers for the process, and Kafka's provider refuses the clients of another class loader.
 */
public final class OAuthClients extends OAuthBearerSaslClientFactory {
    @SuppressWarnings("serial")
    static void install() {
        // Java loads the factory with the class loader of the provider.
        Provider provider = new Provider("SplashdamConnect", "1", "OAUTHBEARER for Kafka Connect") {};
        provider.put("SaslClientFactory.OAUTHBEARER", OAuthClients.class.getName());
        Security.insertProviderAt(provider, 1);
    }

    @Override
    public @Nullable SaslClient createSaslClient(
            String[] mechanisms,
            String user,
            String protocol,
            String server,
            Map<String, ?> settings,
            CallbackHandler handler) {
        return handler instanceof AuthenticateCallbackHandler
                ? super.createSaslClient(mechanisms, user, protocol, server, settings, handler)
                : null;
    }
}

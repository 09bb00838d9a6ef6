package io.splashdam.server.sasl;

import io.splashdam.broker.config.setting.Secret;
import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Implements the server's side of PLAIN (RFC 4616).
 *
 * @param fixedUsers the users of the listener's JAAS entry
 */
public record PlainExchange(Users users, InetAddress from, Map<String, Secret> fixedUsers) implements ServerExchange {
    private static final int MAX_MESSAGE_CHARS = 4096;

    @Override
    public CompletableFuture<Step> evaluate(String message) {
        String[] parts = message.split("\0", 4);
        if (parts.length != 3 || message.length() > MAX_MESSAGE_CHARS) {
            return CompletableFuture.completedFuture(Rejected.MALFORMED);
        }
        String identity = parts[0];
        String user = parts[1];
        return identity.isEmpty() || identity.equals(user)
                ? users.verify(from, user, parts[2], fixedUsers)
                : CompletableFuture.completedFuture(Rejected.otherIdentity(user));
    }
}

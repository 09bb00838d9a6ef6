package io.splashdam.streams.engine.kafka;

import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.cluster.security.ScramMechanism;
import io.splashdam.streams.engine.plan.StartFailure;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.security.auth.Login;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the login of an HTTP request by logging in to the cluster with it. Thread-safe. */
public final class ClusterUsers implements HttpUsers {
    private static final Logger log = LoggerFactory.getLogger(ClusterUsers.class);
    private static final int TIMEOUT_MS = 5_000;
    private static final long CACHE_MS = 10_000;
    private static final int MAX_CACHED_LOGINS = 1_000;
    private static final String UNCHECKED_QUERIES =
            "Cannot check the passwords of state queries, because the application uses neither PLAIN nor SCRAM;"
                    + " set state.server.login.required=false, and protect the port in another way";
    private static final String UNCHECKED_SENDERS =
            "Cannot check the passwords of HTTP requests, because the pipeline uses neither PLAIN nor SCRAM;"
                    + " give the source a token";

    private final Map<String, Object> settings;
    private final String mechanism;
    private final ClassLoader loader = Thread.currentThread().getContextClassLoader();
    private final Predicate<Admin> isAllowed;
    private final String salt = UUID.randomUUID().toString();

    /** The hashes of the logins that were admitted recently. */
    private final Set<ByteBuffer> admitted = ConcurrentHashMap.newKeySet();

    private ClusterUsers(Map<String, Object> settings, String mechanism, Predicate<Admin> isAllowed) {
        this.settings = settings;
        this.mechanism = mechanism;
        this.isAllowed = isAllowed;
    }

    /**
     * Returns the users with READ on a group, or everyone if the application itself does not log in.
     *
     * @throws StartFailure if the application logs in without a password
     */
    static HttpUsers of(Map<String, Object> settings, String group) {
        // Removing an unknown member requires READ, changes nothing, and also works while the group does not exist.
        return of(settings, UNCHECKED_QUERIES, admin -> {
            var nobody = new MemberToRemove("login-check-" + UUID.randomUUID());
            join(admin.removeMembersFromConsumerGroup(group, new RemoveMembersFromConsumerGroupOptions(List.of(nobody)))
                    .memberResult(nobody));
            return true;
        });
    }

    /** Returns the users with ALTER on the cluster, under the same conditions. */
    public static HttpUsers administrators(Map<String, Object> settings) {
        return of(settings, UNCHECKED_QUERIES, admin -> {
            Set<AclOperation> allowed =
                    join(admin.describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true))
                            .authorizedOperations());
            return allowed != null && allowed.contains(AclOperation.ALTER);
        });
    }

    /** Returns the users with WRITE on an existing topic, under the same conditions. */
    static HttpUsers writersOf(Map<String, Object> settings, String topic) {
        return of(settings, UNCHECKED_SENDERS, admin -> {
            var options = new DescribeTopicsOptions().includeAuthorizedOperations(true);
            return join(admin.describeTopics(List.of(topic), options).allTopicNames()).values().stream()
                    .map(TopicDescription::authorizedOperations)
                    .anyMatch(allowed -> allowed != null && allowed.contains(AclOperation.WRITE));
        });
    }

    private static <T> T join(KafkaFuture<T> response) {
        return response.toCompletionStage().toCompletableFuture().join();
    }

    /** @param unchecked the message if the application logs in without a password */
    private static HttpUsers of(Map<String, Object> settings, String unchecked, Predicate<Admin> isAllowed) {
        String protocol =
                String.valueOf(settings.get("security.protocol")).strip().toUpperCase(Locale.ROOT);
        String mechanism = String.valueOf(settings.get("sasl.mechanism")).strip();
        boolean hasSasl = protocol.startsWith("SASL");
        boolean hasCertificate = protocol.equals("SSL")
                && Stream.of("ssl.keystore.location", "ssl.keystore.key", "ssl.engine.factory.class")
                        .anyMatch(settings::containsKey);
        if (!hasSasl && !hasCertificate) {
            return EVERYONE;
        }
        if (!hasSasl || !(mechanism.equals("PLAIN") || mechanism.startsWith("SCRAM-"))) {
            throw new StartFailure(unchecked);
        }
        return new ClusterUsers(settings, mechanism, isAllowed);
    }

    @Override
    public boolean isSecured() {
        return true;
    }

    @Override
    public Verdict check(@Nullable Login login, InetAddress peer) {
        if (login == null) {
            return Verdict.UNKNOWN_USER;
        }
        byte[] text = (salt + login.user() + ":" + login.password()).getBytes(StandardCharsets.UTF_8);
        ByteBuffer key = ByteBuffer.wrap(ScramMechanism.SHA_256.hash(text));
        if (admitted.contains(key)) {
            return Verdict.ALLOWED;
        }
        Thread thread = Thread.currentThread();
        ClassLoader ofCaller = thread.getContextClassLoader();
        // The client loads classes by their names, and the threads of Kafka Connect have another version of them.
        thread.setContextClassLoader(loader);
        Verdict verdict;
        try {
            verdict = ask(login);
        } finally {
            thread.setContextClassLoader(ofCaller);
        }
        if (verdict == Verdict.ALLOWED && admitted.size() < MAX_CACHED_LOGINS && admitted.add(key)) {
            CompletableFuture.delayedExecutor(CACHE_MS, TimeUnit.MILLISECONDS, Runnable::run)
                    .execute(() -> admitted.remove(key));
        }
        return verdict;
    }

    private Verdict ask(Login login) {
        try (Admin admin = Admin.create(settingsOf(login))) {
            return isAllowed.test(admin) ? Verdict.ALLOWED : Verdict.DENIED;
        } catch (CompletionException e) {
            return verdictOf(e.getCause());
        } catch (KafkaException e) {
            return verdictOf(e);
        }
    }

    private static Verdict verdictOf(@Nullable Throwable failure) {
        if (failure instanceof UnknownMemberIdException || failure instanceof GroupIdNotFoundException) {
            return Verdict.ALLOWED;
        }
        if (failure instanceof GroupAuthorizationException || failure instanceof TopicAuthorizationException) {
            return Verdict.DENIED;
        }
        if (failure instanceof SaslAuthenticationException) {
            return Verdict.UNKNOWN_USER;
        }
        log.warn("Cannot check the login of an HTTP request: {}", String.valueOf(failure));
        return Verdict.UNAVAILABLE;
    }

    private Map<String, Object> settingsOf(Login login) {
        Map<String, Object> all = new HashMap<>(settings);
        // A callback handler of the application would log in with the application's own credentials.
        all.keySet().removeIf(key -> key.startsWith("sasl."));
        String module = "org.apache.kafka.common.security."
                + (mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule");
        // Config providers replace placeholders only in strings, so they never see a client's input.
        all.put(
                "sasl.jaas.config",
                new Password(module + " required username=" + quoted(login.user()) + " password="
                        + quoted(login.password()) + ";"));
        all.putAll(Map.of(
                "sasl.mechanism", mechanism, "request.timeout.ms", TIMEOUT_MS, "default.api.timeout.ms", TIMEOUT_MS));
        return all;
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}

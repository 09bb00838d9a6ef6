package io.splashdam.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.security.Acl;
import io.splashdam.broker.cluster.security.AclFilter;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.QuotaChange;
import io.splashdam.broker.cluster.security.QuotaEntity;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.cluster.security.SaltedPassword;
import io.splashdam.broker.cluster.security.ScramMechanism;
import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.config.security.AuthorizerConfig;
import io.splashdam.broker.quota.QuotaType;
import java.security.GeneralSecurityException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/** Changes the users, ACLs and quotas of a broker in this process. */
public final class SecurityFixtures {
    /** The password of all users. */
    public static final String PASSWORD = "password-for-tests";

    private static final SaltedPassword SALTED = salted();

    private SecurityFixtures() {}

    private static SaltedPassword salted() {
        byte[] salt = new byte[16];
        try {
            var key = SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(new PBEKeySpec(PASSWORD.toCharArray(), salt, 4096, 256));
            return new SaltedPassword(ScramMechanism.SHA_256, salt, key.getEncoded(), 4096);
        } catch (GeneralSecurityException e) {
            throw new AssertionError(e);
        }
    }

    /** Parses an ACL such as {@code ALLOW alice READ TOPIC orders*}. The cluster needs no name. */
    public static Acl acl(String text) {
        String[] words = (text + " " + ResourceType.CLUSTER_NAME).split(" ", -1);
        boolean isPrefixed = words[4].matches(".+\\*");
        return new Acl(
                ResourceType.valueOf(words[3]),
                isPrefixed ? words[4].replace("*", "") : words[4],
                isPrefixed,
                "User:" + words[1],
                "*",
                AclOperation.valueOf(words[2]),
                words[0].equals("ALLOW"));
    }

    public static void addAcls(Broker broker, String... acls) {
        assertThat(broker.controller()
                        .security()
                        .createAcls(Stream.of(acls).map(SecurityFixtures::acl).toList())
                        .join())
                .allMatch(outcome -> outcome.isDone());
    }

    public static void removeAcls(Broker broker, String user) {
        byte any = AclFilter.ANY;
        assertThat(broker.controller()
                        .security()
                        .deleteAcls(List.of(new AclFilter(any, null, any, "User:" + user, null, any, any)))
                        .join()
                        .get(0)
                        .acls())
                .isNotEmpty();
    }

    public static void addUser(Broker broker, String user) {
        assertThat(broker.controller()
                        .security()
                        .setCredential(user, SALTED)
                        .join()
                        .message())
                .isEmpty();
    }

    public static void setQuota(Broker broker, QuotaEntity entity, QuotaType type, double value) {
        assertThat(broker.controller()
                        .security()
                        .alterQuotas(new QuotaChange(entity, Map.of(type.key(), value), Set.of()), false)
                        .join()
                        .message())
                .isEmpty();
    }

    /** Makes each kind of change, and returns the result. None of them affects anonymous clients. */
    public static SecurityImage changeEverything(Broker broker) {
        addUser(broker, "carol");
        addUser(broker, "gone");
        broker.controller()
                .security()
                .deleteCredential("gone", ScramMechanism.SHA_256)
                .join();
        addAcls(broker, "ALLOW carol READ TOPIC orders*", "DENY carol ALL GROUP größe", "ALLOW gone ALTER CLUSTER");
        removeAcls(broker, "gone");
        setQuota(broker, new QuotaEntity("carol", QuotaEntity.DEFAULT, null), QuotaType.REQUEST, 0.5);
        SecurityImage image = broker.image().security();
        assertThat(image.users()).containsKey("carol").doesNotContainKey("gone");
        assertThat(image.acls())
                .contains(acl("DENY carol ALL GROUP größe"))
                .doesNotContain(acl("ALLOW gone ALTER CLUSTER"));
        assertThat(image.quotas()).hasSize(1);
        return image;
    }

    /** Returns the settings of a single node that enforces ACLs, accepts PLAIN on loopback, and has the super user {@code root}. */
    public static Map<String, String> brokerSettings() {
        return new HashMap<>(Map.of(
                "listeners",
                "SASL_PLAINTEXT://127.0.0.1:0",
                "sasl.enabled.mechanisms",
                "PLAIN",
                "authorizer.class.name",
                AuthorizerConfig.STANDARD,
                "super.users",
                "User:root"));
    }

    /** Returns the settings of a client of such a broker. */
    public static Map<String, Object> clientSettings(String bootstrap, String user) {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                bootstrap,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                jaas(user, List.of())));
    }

    /** Returns a JAAS entry that logs in as a user. A broker with this entry also accepts the other users. */
    public static String jaas(String user, Collection<String> accepted) {
        String users =
                accepted.stream().map(each -> " user_" + each + "=" + PASSWORD).collect(Collectors.joining());
        return "org.apache.kafka.common.security.plain.PlainLoginModule required username=" + user + " password="
                + PASSWORD + users + ";";
    }
}

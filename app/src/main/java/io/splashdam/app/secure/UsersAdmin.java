package io.splashdam.app.secure;

import io.splashdam.broker.cluster.security.Passwords;
import io.splashdam.shell.KafkaFailures;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;

/**
 * Lists and changes SCRAM users with Kafka's admin client (KIP-554). A request can change one credential of a user.
 *
 * @param ownMechanism the mechanism with which this client has logged in
 */
record UsersAdmin(Admin admin, String bootstrap, String ownMechanism) {
    /** Returns the mechanisms of all users, sorted by name. */
    Map<String, List<ScramMechanism>> list() {
        Map<String, List<ScramMechanism>> users = new TreeMap<>();
        KafkaFailures.await(admin.describeUserScramCredentials().all(), "listing the users", bootstrap)
                .forEach((name, user) -> users.put(
                        name,
                        user.credentialInfos().stream()
                                .map(ScramCredentialInfo::mechanism)
                                .sorted()
                                .toList()));
        return users;
    }

    void setPassword(String user, String password) {
        for (ScramMechanism mechanism : inOrder()) {
            alter(new UserScramCredentialUpsertion(
                    user, new ScramCredentialInfo(mechanism, Passwords.ITERATIONS), password));
        }
    }

    void delete(String user, List<ScramMechanism> existing) {
        inOrder().stream()
                .filter(existing::contains)
                .forEach(mechanism -> alter(new UserScramCredentialDeletion(user, mechanism)));
    }

    /** The credential that this client may have logged in with comes last, because its change ends the connection. */
    private List<ScramMechanism> inOrder() {
        return ownMechanism.equals(ScramMechanism.SCRAM_SHA_512.mechanismName())
                ? List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512)
                : List.of(ScramMechanism.SCRAM_SHA_512, ScramMechanism.SCRAM_SHA_256);
    }

    private void alter(UserScramCredentialAlteration change) {
        KafkaFailures.await(
                admin.alterUserScramCredentials(List.of(change)).all(),
                "changing the user '" + change.user() + "'",
                bootstrap);
    }
}

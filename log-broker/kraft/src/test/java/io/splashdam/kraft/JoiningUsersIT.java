package io.splashdam.kraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.controller.NewUsers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** All nodes get the same file of new users at each start, as from a Secret of Kubernetes. */
@Timeout(120)
class JoiningUsersIT {
    @TempDir
    Path directory;

    @Test
    void newNodeDoesNotBringBackTheFirstPassword() throws IOException {
        String first = NewUsers.lines("admin", "first", new SecureRandom());
        String changed = first + NewUsers.lines("admin", "second", new SecureRandom());
        try (var cluster = new LocalCluster(directory, 1, Map.of())) {
            SecurityImage expected = start(cluster, 1, changed);
            assertThat(expected.users()).containsOnlyKeys("admin");

            assertThat(start(cluster, 2, first).users()).isEqualTo(expected.users());
            cluster.stop(2);
            String added = first + NewUsers.lines("ann", "secret", new SecureRandom());
            assertThat(start(cluster, 2, added).users())
                    .containsAllEntriesOf(expected.users())
                    .containsKey("ann");
        }
    }

    private static SecurityImage start(LocalCluster cluster, int id, String users) throws IOException {
        Path file = cluster.directory(id).resolve(NewUsers.FILE);
        Files.createDirectories(file.getParent());
        Files.writeString(file, users);
        return cluster.start(id, Map.of()).image().security();
    }
}

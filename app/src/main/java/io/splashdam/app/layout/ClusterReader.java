package io.splashdam.app.layout;

import io.splashdam.console.replicas.LayoutReader;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.KafkaFailures;
import io.splashdam.shell.TopicOffsets;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaFuture;

/** Reads the layout of a cluster for a command. A request that fails causes a {@link CommandFailure}. Thread-safe. */
public final class ClusterReader extends LayoutReader {
    private final String bootstrap;

    /** Creates a reader. {@code bootstrap} is the address for error messages. */
    public ClusterReader(Admin admin, String bootstrap) {
        super(admin);
        this.bootstrap = bootstrap;
    }

    @Override
    public <T> T await(KafkaFuture<T> future, String operation) {
        return KafkaFailures.await(future, operation, bootstrap);
    }

    /** Returns the topics that match any of the names or regular expressions, or all if there are none. Each must match a topic. */
    public Set<String> topics(List<String> patterns) {
        Set<String> selected = new TreeSet<>();
        for (String pattern : patterns) {
            List<String> matching = new TopicOffsets(admin(), bootstrap).topicsMatching(pattern, true);
            if (matching.isEmpty()) {
                throw CommandFailure.notFound(
                        "no topic matches '" + pattern + "'", "`splashdam topics --list` shows all topics");
            }
            selected.addAll(matching);
        }
        return patterns.isEmpty() ? topics() : selected;
    }
}

package io.splashdam.kraft.raft;

import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.kraft.formation.QuorumDirectory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.kafka.common.Node;

/**
 * Tracks the addresses of the voters, and stores them for the next start. A node then finds its cluster even if all nodes in its
 * settings are gone. Updated by the thread of the metadata loader; any thread may read it.
 */
final class KnownVoters {
    private static final RepeatLog log = RepeatLog.of(KnownVoters.class);

    private final QuorumDirectory directory;
    private final String listener;
    private final Map<Integer, Endpoint> addresses = new ConcurrentSkipListMap<>();

    KnownVoters(QuorumDirectory directory, String listener) {
        this.directory = directory;
        this.listener = listener;
        addresses.putAll(directory.identity().controllers());
    }

    /** Replaces the voters. Writes to the disk only if they have changed. */
    void update(List<Node> voters) {
        Map<Integer, Endpoint> current = new TreeMap<>();
        voters.forEach(voter -> current.put(voter.id(), new Endpoint(listener, voter.host(), voter.port())));
        if (current.isEmpty() || current.equals(addresses)) {
            return;
        }
        addresses.putAll(current);
        addresses.keySet().retainAll(current.keySet());
        try {
            directory.storeControllers(current);
        } catch (IOException e) {
            log.warn("The addresses of the controllers cannot be stored: {}", FailureText.of(e));
        }
    }

    /** Returns a view of the ids in ascending order. */
    Set<Integer> ids() {
        return addresses.keySet();
    }

    /** Returns the voters without this node. */
    List<Node> others() {
        return addresses.entrySet().stream()
                .filter(voter -> voter.getKey() != directory.identity().nodeId())
                .map(voter -> new Node(
                        voter.getKey(),
                        voter.getValue().host(),
                        voter.getValue().port()))
                .toList();
    }
}

package io.splashdam.perf.compare;

import io.splashdam.perf.cluster.LocalCluster;
import io.splashdam.perf.compare.Report.Program;
import io.splashdam.perf.kafka.TopicAdmin;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** Provides the brokers of one side. */
public interface Contender {
    /** Describes the brokers. Their command line is known once they have been started. */
    Program program();

    /** Returns whether {@link #start} starts new brokers. Otherwise nothing can be measured cold. */
    boolean canStart();

    /** Returns brokers that are ready. */
    Started start() throws IOException, InterruptedException;

    /**
     * Holds brokers that are ready. Closing it stops them, if this process has started them.
     *
     * @param formatNs how long it took to format their directories
     * @param startNs how long it took from their start until they answered
     */
    record Started(Side side, long formatNs, long startNs) implements AutoCloseable {
        @Override
        public void close() {
            LocalCluster cluster = side.cluster();
            if (cluster != null) {
                cluster.close();
            }
        }
    }

    /**
     * Returns a contender for brokers that are already running. The topics of this comparison that remain on them are
     * deleted when the workspace is closed, also after Ctrl-C.
     *
     * @throws CommandFailure if no broker listens at the address
     */
    static Contender running(ConnectOptions connect, int replicas, List<Long> pids, Bench bench) {
        connect.requireListener();
        var side = new Side(connect.bootstrap(), false, connect, replicas, null, pids, Side.newTopicPrefix());
        bench.workspace().onClose(() -> {
            try (var admin = new TopicAdmin(connect)) {
                admin.deleteAll(side.topicPrefix());
            } catch (RuntimeException e) {
                bench.progress().println("warning: topics " + side.topicPrefix() + "* may remain: " + e.getMessage());
            }
        });
        return new Contender() {
            @Override
            public Program program() {
                return new Program(side.name(), "", Map.of());
            }

            @Override
            public boolean canStart() {
                return false;
            }

            @Override
            public Started start() {
                return new Started(side, 0, 0);
            }
        };
    }
}

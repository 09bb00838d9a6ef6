package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.console.Site;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.streams.engine.log.Election;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.task.Outputs;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.jspecify.annotations.Nullable;

/** Connects a {@link Receiver} to its task, to the log and to the HTTP servers of this process. Thread-safe. */
final class Reception implements Receiver.Context {
    private final SourceTask task;
    private final String topic;
    private final LogClient logClient;
    private final UUID process = UUID.randomUUID();
    private final Receiver receiver;
    private volatile boolean hasServer;

    Reception(Receiver.Factory factory, SourceTask task, String topic, LogClient logClient) {
        this.task = task;
        this.topic = topic;
        this.logClient = logClient;
        this.receiver = factory.create(this);
    }

    Receiver receiver() {
        return receiver;
    }

    /** Lets the receiver get the requests of some sites. Returns the actions that end this. */
    List<Runnable> showOn(List<Site> sites) {
        hasServer = sites.stream().anyMatch(Site::hasServer);
        return sites.stream().map(site -> site.addSource(receiver)).toList();
    }

    /** Returns an election that every process wins. The task then retries after the same failures as any elected source. */
    Election joinElection() {
        return new EveryProcess(task.showPresence());
    }

    /** Returns a transaction that does not fence the other processes. */
    OutputTransaction transaction(String applicationId, String taskGroup) {
        return logClient.transactionOfProcess(applicationId, taskGroup, process);
    }

    @Override
    public String name() {
        return task.name;
    }

    @Override
    public String topic() {
        return topic;
    }

    @Override
    public boolean isOnce() {
        return task.settings.isOnce();
    }

    @Override
    public ConnectorState state() {
        return task.status().state();
    }

    @Override
    public boolean hasServer() {
        return hasServer;
    }

    @Override
    public HttpUsers writers() {
        return logClient.writersOf(topic);
    }

    @Override
    public void pollNow() {
        task.unpark();
    }

    @Override
    public boolean awaitTurn() throws RetriableFailure {
        if (!logClient.hasGroups()) {
            return false;
        }
        task.output().awaitTurn();
        return true;
    }

    @Override
    public TopicTail follow(long fromMs) {
        return new TopicTail(task.history(), fromMs);
    }

    @Override
    public Receiver.@Nullable Refusal refusal(SourceRecord record) {
        RuntimeException refusal = task.output().refusal(record);
        return refusal == null
                ? null
                : new Receiver.Refusal(
                        refusal instanceof RecordTooLargeException, Outputs.reasonForConnectors(refusal));
    }

    private record EveryProcess(Runnable endPresence) implements Election {
        @Override
        public Role role() {
            return Role.ACTIVE;
        }

        @Override
        public @Nullable String activeAnnouncement() {
            return null;
        }

        @Override
        public void announce(String text) {}

        @Override
        public void verify() {}

        @Override
        public void close() {
            endPresence.run();
        }
    }
}

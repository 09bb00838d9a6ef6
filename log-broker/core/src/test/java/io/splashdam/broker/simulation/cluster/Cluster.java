package io.splashdam.broker.simulation.cluster;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.replication.IsrChange;
import io.splashdam.broker.replication.IsrChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Holds the machines, the controllers and the network of one simulation. */
final class Cluster {
    static final int CLIENT_HOST = 0;
    static final long START_WALL_MS = 1_700_000_000_000L;

    final Timeline time;
    final Network network;
    final History history;
    final Controllers controllers;
    final List<Machine> machines = new ArrayList<>();

    /** The process of all clients. It never fails. */
    final SimulatedProcess clients;

    private Consumer<Machine> logChangeListener = machine -> {};
    private Consumer<IsrChange> proposalListener = change -> {};
    private long nextId;

    Cluster(Timeline time, int brokers, Controllers.Factory factory) {
        this.time = time;
        network = new Network(time);
        history = new History(time);
        clients = network.startProcess(CLIENT_HOST);
        controllers = factory.start(time, network, this::onCommitted);
        for (int id = 1; id <= brokers; id++) {
            machines.add(new Machine(this, id));
        }
        machines.forEach(Machine::start);
        await("all brokers are active", () -> machines.stream().allMatch(Machine::isActive));
    }

    private void onCommitted(ClusterImage image) {
        history.onCommitted(image);
        machines.forEach(each -> each.deliver(image));
    }

    Machine machine(int id) {
        return machines.get(id - 1);
    }

    void setLogChangeListener(Consumer<Machine> listener) {
        logChangeListener = listener;
    }

    /** Reports that a broker is about to truncate, restart or delete a log. */
    void beforeLogChange(int brokerId) {
        logChangeListener.accept(machine(brokerId));
    }

    void setProposalListener(Consumer<IsrChange> listener) {
        proposalListener = listener;
    }

    /** Returns a channel that reports proposals and their results. */
    IsrChannel observed(IsrChannel channel) {
        return (change, callback) -> {
            proposalListener.accept(change);
            channel.alterPartition(change, result -> {
                history.onIsrResult(change, result);
                callback.accept(result);
            });
        };
    }

    /** Returns a number that is unique in this simulation, for producers and records. */
    long nextId() {
        return nextId++;
    }

    /** Sends a request to a broker. It fails if the broker is still starting. */
    <R> void call(
            SimulatedProcess from,
            int brokerId,
            Function<SimulatedBroker, CompletionStage<R>> request,
            Consumer<R> onResponse,
            Runnable onFailure) {
        Network.Handler<Runnable> handler = reply -> {
            SimulatedBroker broker = machine(brokerId).broker();
            if (broker == null) {
                reply.accept(onFailure);
            } else {
                request.apply(broker).whenComplete((response, error) -> {
                    if (error == null) {
                        reply.accept(() -> onResponse.accept(response));
                    } else {
                        broker.process.after(0, () -> {
                            throw new AssertionError("Expected a response of broker " + brokerId, error);
                        });
                    }
                });
            }
        };
        network.call(from, brokerId, handler, Runnable::run, onFailure);
    }

    /** Returns the leader in the metadata of a random broker, which may be stale. */
    int findLeader(TopicPartition partition) {
        SimulatedBroker asked = time.anyOf(machines).broker();
        ClusterImage image = asked == null ? history.image() : asked.image();
        TopicImage topic = image.topic(partition.topic());
        return topic == null
                ? PartitionImage.NO_LEADER
                : image.partition(topic, partition.partition()).leader();
    }

    void await(String expectation, BooleanSupplier condition) {
        await(() -> condition.getAsBoolean() ? null : expectation);
    }

    /** Runs until no expectation is left, and fails with the remaining one after a simulated minute. */
    void await(Supplier<@Nullable String> unmet) {
        long deadlineMs = time.nowMs() + 60_000;
        for (String expectation = unmet.get(); expectation != null; expectation = unmet.get()) {
            if (time.nowMs() > deadlineMs) {
                throw new AssertionError("Expected that eventually " + expectation);
            }
            time.runFor(20);
        }
    }
}

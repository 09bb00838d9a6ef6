package io.splashdam.broker.simulation.cluster;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Carries requests and responses between hosts. It drops, doubles, delays and reorders them, and its links can be cut. */
public final class Network {
    private static final int TIMEOUT_MS = 700;
    private static final int MAX_DELAY_MS = 3_000;

    private final Timeline time;
    private final Map<Integer, SimulatedProcess> processes = new TreeMap<>();
    private final Set<Link> cut = new HashSet<>();
    private int faultsPerMille;
    private int nextDelayMs;

    private record Link(int from, int to) {}

    /** Handles a request in the process of the receiver. It may reply later, or never. */
    public interface Handler<R> {
        void handle(Consumer<R> reply) throws IOException;
    }

    Network(Timeline time) {
        this.time = time;
    }

    /** Starts a process, which receives the requests for its host from now on. */
    public SimulatedProcess startProcess(int host) {
        SimulatedProcess process = new SimulatedProcess(time, host);
        processes.put(host, process);
        return process;
    }

    /** Sends a request. One of the callbacks runs, once. A request that has timed out may still arrive later. */
    public <R> void call(
            SimulatedProcess from, int to, Handler<R> handler, Consumer<R> onResponse, Runnable onFailure) {
        Call call = new Call(from);
        time.after(TIMEOUT_MS, () -> call.complete(onFailure));
        send(from.host(), to, () -> {
            SimulatedProcess receiver = processes.get(to);
            if (receiver == null || !receiver.isAlive()) {
                send(to, from.host(), () -> call.complete(onFailure));
            } else {
                receiver.run(() -> handler.handle(
                        response -> send(to, from.host(), () -> call.complete(() -> onResponse.accept(response)))));
            }
        });
    }

    private void send(int from, int to, Timeline.Step delivery) {
        int extraMs = nextDelayMs;
        nextDelayMs = 0;
        if (!isConnected(from, to) || isFaultDue()) {
            return;
        }
        time.after(extraMs + time.between(1, isFaultDue() ? MAX_DELAY_MS : 8), delivery);
        if (isFaultDue()) {
            time.after(time.between(1, MAX_DELAY_MS), delivery);
        }
    }

    private boolean isFaultDue() {
        return faultsPerMille > 0 && time.between(1, 1_000) <= faultsPerMille;
    }

    public boolean isConnected(int from, int to) {
        return cut.isEmpty() || !cut.contains(new Link(from, to));
    }

    /** Sets how many of 1,000 messages are dropped. As many are doubled, and as many are delayed. */
    void setFaultsPerMille(int count) {
        faultsPerMille = count;
    }

    void delayNextMessage(int delayMs) {
        nextDelayMs = delayMs;
    }

    List<Integer> hosts() {
        return List.copyOf(processes.keySet());
    }

    /** Drops all messages in one direction. */
    void cut(int from, int to) {
        cut.add(new Link(from, to));
    }

    void reconnect(int from, int to) {
        cut.remove(new Link(from, to));
    }

    void reconnectAll() {
        cut.clear();
    }

    private static final class Call {
        private final SimulatedProcess caller;
        private boolean isComplete;

        Call(SimulatedProcess caller) {
            this.caller = caller;
        }

        void complete(Runnable callback) throws IOException {
            if (!isComplete) {
                isComplete = true;
                caller.run(callback::run);
            }
        }
    }
}

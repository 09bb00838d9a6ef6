package io.splashdam.console.report;

import io.splashdam.broker.console.Page;
import io.splashdam.broker.peer.Peers;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.console.http.Json;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.Waiting;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs a function of the console on any node. The caller has checked the permissions of its user. A call is its name, a
 * space and JSON. A response is a status of HTTP, a space, and JSON or a sentence. Thread-safe.
 */
public final class NodeCalls {
    /** The status of a call to a node that has no console. */
    public static final int NO_CONSOLE = 501;

    private static final RepeatLog log = RepeatLog.of(NodeCalls.class);
    private static final int THREADS = 4;
    private static final int MAX_WAITING_CALLS = 128;

    private final int nodeId;
    private final @Nullable Peers peers;
    private final Executor threads;
    private final Map<String, UnaryOperator<String>> functions = new ConcurrentHashMap<>();

    /** Represents a function that every node has. */
    public interface Remote<Q, R> {
        /** Starts the function. A {@link Refusal} that it throws reaches the caller. */
        CompletableFuture<R> start(int node, Q request);

        /** Runs the function, and waits for a limited time. */
        default R on(int node, Q request) {
            return Waiting.resultOf(start(node, request), "Node " + node);
        }
    }

    /** Creates the calls of a node. {@code peers} is null unless it belongs to a cluster. */
    public NodeCalls(int nodeId, @Nullable Peers peers, Executor threads) {
        this.nodeId = nodeId;
        this.peers = peers;
        this.threads = threads;
    }

    /** Returns threads for the functions, which start when they are needed. */
    public static ThreadPoolExecutor newThreads() {
        return new ThreadPoolExecutor(
                THREADS,
                THREADS,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(MAX_WAITING_CALLS),
                NodeCalls::newThread);
    }

    static Thread newThread(Runnable work) {
        Thread thread = new Thread(work, "splashdam-console-calls");
        thread.setDaemon(true);
        return thread;
    }

    public Executor threads() {
        return threads;
    }

    /** Adds a function. It should return within a second, because later calls of the same node wait for it. */
    public <Q, R> Remote<Q, R> define(
            String name, Class<Q> requestType, Class<R> responseType, Function<Q, R> function) {
        functions.put(name, json -> Json.write(function.apply(Json.read(json, requestType))));
        return (node, request) -> node == nodeId || peers == null
                ? CompletableFuture.completedFuture(request).thenApplyAsync(function, threads)
                : peers.callConsole(node, (name + " " + Json.write(request)).getBytes(StandardCharsets.UTF_8))
                        .thenApplyAsync(response -> Json.read(content(node, response), responseType), threads);
    }

    private static String content(int node, Optional<byte[]> response) {
        String[] parts = split(response.orElseThrow(() ->
                new Refusal(NO_CONSOLE, "Node " + node + " has no console; it may be a broker of Apache Kafka.")));
        if (parts.length < 2) {
            throw Refusal.unavailable("The console of node " + node + " is busy or stopping.");
        }
        int status = Integer.parseInt(parts[0]);
        if (status != Page.OK) {
            throw new Refusal(status, parts[1]);
        }
        return parts[1];
    }

    /** Runs the call of another node. */
    public byte[] respond(byte[] call) {
        return respond(split(call)).getBytes(StandardCharsets.UTF_8);
    }

    private String respond(String[] call) {
        UnaryOperator<String> function = functions.get(call[0]);
        if (function == null || call.length < 2) {
            return NO_CONSOLE + " Node " + nodeId + " does not support this; it may have an older version.";
        }
        try {
            return Page.OK + " " + function.apply(call[1]);
        } catch (Refusal refusal) {
            return refusal.status() + " " + refusal.getMessage();
        } catch (RuntimeException e) {
            log.error("The call {} of another console has failed", call[0], e);
            return Page.SERVER_ERROR + " The call has failed; see the log of node " + nodeId + ".";
        }
    }

    private static String[] split(byte[] message) {
        return new String(message, StandardCharsets.UTF_8).split(" ", 2);
    }
}

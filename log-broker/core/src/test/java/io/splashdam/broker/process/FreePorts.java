package io.splashdam.broker.process;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Provides ports that stay free while their server has not started, or is down. They are below the range that the system
 * gives to connections. Each JVM reserves blocks of them by listening on the first port of a block. Thread-safe.
 */
public final class FreePorts {
    private static final int FIRST = 10_000;
    private static final int BLOCK = 100;
    private static final int BLOCKS = 220;

    /** Keeps the sockets from being collected and closed. */
    private static final List<ServerSocket> RESERVATIONS = new ArrayList<>();

    /** Starts at a random block, so that a JVM rarely gets the ports of one that has just ended. */
    private static int block = new Random().nextInt(BLOCKS);

    private static int next;

    private FreePorts() {}

    /** Returns a port that no other call has returned, in this JVM or in another one that still runs. */
    public static synchronized int next() {
        while (true) {
            if (next % BLOCK == 0) {
                next = reserveBlock() + 1;
            }
            try (var probe = new ServerSocket(next++)) {
                return probe.getLocalPort();
            } catch (IOException taken) {
                // Another program uses this port.
            }
        }
    }

    /** Returns {@code 127.0.0.1} with the next port. */
    public static String nextAddress() {
        return "127.0.0.1:" + next();
    }

    private static int reserveBlock() {
        for (int tried = 0; tried < BLOCKS; tried++) {
            int first = FIRST + block++ % BLOCKS * BLOCK;
            try {
                RESERVATIONS.add(new ServerSocket(first));
                return first;
            } catch (IOException taken) {
                // Another JVM has this block.
            }
        }
        throw new IllegalStateException("Expected a free block of ports from " + FIRST + ", but all are taken");
    }
}

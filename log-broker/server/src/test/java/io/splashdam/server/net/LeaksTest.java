package io.splashdam.server.net;

import static org.awaitility.Awaitility.await;

import org.junit.jupiter.api.Test;

class LeaksTest {
    /** Checks that the leak detection of the other tests works. */
    @Test
    void unreleasedBufferIsDetected() {
        forget();

        await().until(() -> Leaks.find() != null);
    }

    private static void forget() {
        Buffers.pool().directBuffer().writeByte(1);
    }
}

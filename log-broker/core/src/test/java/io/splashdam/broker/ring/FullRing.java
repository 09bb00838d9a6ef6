package io.splashdam.broker.ring;

import java.util.concurrent.CountDownLatch;

/** A ring whose slots are all in use, because its append thread is blocked until this object is closed. */
public final class FullRing implements AutoCloseable {
    private final CountDownLatch release = new CountDownLatch(1);

    /** Blocks the append thread and takes all slots. */
    public FullRing(Ring ring) throws InterruptedException {
        CountDownLatch blocked = new CountDownLatch(1);
        ring.run(nowMs -> {
            blocked.countDown();
            awaitRelease();
        });
        blocked.await();
        boolean hasSlot = true;
        while (hasSlot) {
            hasSlot = ring.tryRun(nowMs -> {});
        }
    }

    private void awaitRelease() {
        try {
            release.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        release.countDown();
    }
}

package io.splashdam.broker.simulation;

import io.splashdam.broker.partition.AppendRule;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.ring.AppendCallback;
import io.splashdam.broker.ring.AppendTask;
import io.splashdam.broker.ring.AtomicGroup;
import io.splashdam.broker.ring.AtomicGroupCallback;
import io.splashdam.broker.ring.Ring;
import io.splashdam.broker.ring.RingUsage;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;

/** Wraps a ring and applies an injected defect to its atomic groups. */
record DefectiveRing(Ring ring, TransactionDefect defect) implements Ring {
    @Override
    public boolean tryAppend(Partition partition, ByteBuffer batches, AppendRule rule, AppendCallback reply) {
        return ring.tryAppend(partition, batches, rule, reply);
    }

    @Override
    public boolean tryAppendGroup(AtomicGroup group, AtomicGroupCallback reply) {
        return defect.publish(ring, group, reply);
    }

    @Override
    public boolean tryRun(AppendTask task) {
        return ring.tryRun(task);
    }

    @Override
    public boolean trySubmit(BooleanSupplier request) {
        return ring.trySubmit(request);
    }

    @Override
    public void submit(BooleanSupplier request) {
        ring.submit(request);
    }

    @Override
    public RingUsage usage() {
        return ring.usage();
    }

    @Override
    public void close() {
        ring.close();
    }
}

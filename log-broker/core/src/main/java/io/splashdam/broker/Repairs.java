package io.splashdam.broker;

import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.follower.LogAdjustment;
import io.splashdam.broker.log.LogDamage;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.segment.AsideFiles;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.partition.Partition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes damaged replicas through the steps of {@link LogDamage}. Called under the lock of {@link Replication}. */
final class Repairs {
    private static final Logger log = LoggerFactory.getLogger(Repairs.class);

    private final LogDirectory directory;
    private final StepAside stepAside;

    Repairs(LogDirectory directory, StepAside stepAside) {
        this.directory = directory;
        this.stepAside = stepAside;
    }

    /** Advances the repair of each replica, and returns the logs that must be cut now. */
    List<LogAdjustment> advance(List<Partition> replicas) {
        List<LogAdjustment> cuts = new ArrayList<>();
        for (Partition each : replicas) {
            if (!each.log().damage().isSound() && !each.log().isFailed() && !directory.isFailed()) {
                try {
                    advance(each, cuts);
                } catch (IOException e) {
                    // Appends and checkpoints report a full or failed disk. The next tick tries again.
                    log.debug("Could not continue the repair of {}: {}", each, FailureText.of(e));
                }
                stepAside.wakeUp();
            }
        }
        return cuts;
    }

    private void advance(Partition replica, List<LogAdjustment> cuts) throws IOException {
        LogDamage damage = replica.log().damage();
        damage.store();
        if (damage.isDamaged() && stepAside.isRelieved(replica)) {
            // Recovery recognizes an interrupted cut by a checkpoint that ends there, so no older one may.
            directory.checkpointer().checkpoint(replica.log());
            stepAside.onCut(replica.log(), replica.endOffset());
            cuts.add(new LogAdjustment(replica, LogAdjustment.Kind.SET_ASIDE, damage.offset(), 0));
        } else if (damage.isIncomplete() && stepAside.isInSyncAgain(replica)) {
            directory.checkpointer().checkpoint(replica.log());
            AsideFiles.delete(directory.disk(), replica.log().directory());
            damage.markComplete();
            log.info(EventLine.of("replica.repaired").with("partition", replica).toString());
        }
    }
}

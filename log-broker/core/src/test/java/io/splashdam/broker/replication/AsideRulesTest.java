package io.splashdam.broker.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.replication.AsideRules.Condition;
import io.splashdam.broker.replication.AsideRules.Step;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AsideRulesTest {
    /** A controller without eligible leaders keeps the last in-sync replica listed, even if it has lost its disk. */
    @Test
    void theEmptyReplicaOfAReplacedDiskDoesNotAskToBeElected() {
        var offline = new PartitionImage(List.of(1, 2), List.of(1), PartitionImage.NO_LEADER, 1, 1);
        var rules = new AsideRules(1, offline, id -> new BrokerImage(id, 1, Map.of(), null, false, false));

        assertThat(rules.next(Condition.SOUND, false, false)).isEqualTo(Step.NONE);
        assertThat(rules.next(Condition.HINDERED, false, false)).isEqualTo(Step.NONE);
        assertThat(rules.next(Condition.SOUND, false, true)).isEqualTo(Step.RETURN);
        assertThat(rules.next(Condition.SOUND, true, false)).isEqualTo(Step.RETURN);
    }
}

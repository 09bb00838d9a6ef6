package io.splashdam.broker.replication;

import static io.splashdam.broker.replication.ReplicaLog.State.COMPLETE;
import static io.splashdam.broker.replication.ReplicaLog.State.INCOMPLETE;
import static io.splashdam.broker.replication.ReplicaLog.State.UNCERTAIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.log.LeaderEpochs;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Compares logs on broker 1. Each digit is the leader epoch of a record, and a bar is the high watermark. */
class LogComparisonTest {
    @Test
    void onlyTheLastLeaderPrefersItsRecordsToThoseOfALaterEpoch() {
        LogComparison diverged = compare(log(COMPLETE, "111"), log(COMPLETE, "12"));

        assertThat(diverged.mostAdvanced(true)).isEqualTo(1);
        assertThat(diverged.mostAdvanced(false)).isEqualTo(2);
    }

    @Test
    void committedRecordsArePreferredToThoseOfALaterEpoch() {
        assertThat(compare(log(UNCERTAIN, ""), log(COMPLETE, "0|1"), log(COMPLETE, "000|"))
                        .mostAdvanced(true))
                .isEqualTo(3);
        assertThat(compare(log(COMPLETE, "000|"), log(COMPLETE, "0|1")).mostAdvanced(false))
                .isEqualTo(1);
    }

    @Test
    void anOperatorIsOnlyReferredToADamagedLogIfItIsLonger() {
        assertThat(compare(log(INCOMPLETE, "11"), log(UNCERTAIN, "1")).longest())
                .isEqualTo(1);
        assertThat(compare(log(INCOMPLETE, "11"), log(UNCERTAIN, "11")).longest())
                .isEqualTo(2);
    }

    @Test
    void aSuccessorMustReachEveryHighWatermark() {
        assertThat(compare(log(INCOMPLETE, "11|"), log(COMPLETE, "1")).withAllCommitted(2, 2))
                .isEmpty();
    }

    @Test
    void incompleteAndUnknownLogsAreNotChosen() {
        assertThat(compare(log(UNCERTAIN, ""), log(INCOMPLETE, "11"), ReplicaLog.UNKNOWN)
                        .mostAdvanced(true))
                .isEqualTo(1);
    }

    @Test
    void aSuccessorMustContainAllLogsThatCanHaveTheSecondCopy() {
        ReplicaLog lost = log(INCOMPLETE, "");
        ReplicaLog longest = log(COMPLETE, "112");

        assertThat(compare(lost, log(COMPLETE, "11"), longest).withAllCommitted(3, 2))
                .hasValue(3);
        assertThat(compare(lost, log(COMPLETE, "11"), longest).withAllCommitted(3, 1))
                .isEmpty();
        assertThat(compare(lost, log(COMPLETE, "111"), longest).withAllCommitted(3, 2))
                .isEmpty();
        assertThat(compare(lost, log(UNCERTAIN, "11"), longest).withAllCommitted(3, 2))
                .isEmpty();
        assertThat(compare(lost, longest).withAllCommitted(3, 2)).isEmpty();
    }

    private static LogComparison compare(ReplicaLog... logs) {
        var byBroker = new TreeMap<Integer, ReplicaLog>();
        for (ReplicaLog each : logs) {
            byBroker.put(byBroker.size() + 1, each);
        }
        return new LogComparison(1, byBroker);
    }

    private static ReplicaLog log(ReplicaLog.State state, String text) {
        String records = text.replace("|", "");
        LeaderEpochs epochs = LeaderEpochs.NONE;
        for (int offset = 0; offset < records.length(); offset++) {
            epochs = epochs.assign(records.charAt(offset) - '0', offset);
        }
        return new ReplicaLog(state, Math.max(0, text.indexOf('|')), records.length(), epochs);
    }
}

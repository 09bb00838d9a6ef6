package io.splashdam.broker.simulation.cluster;

import static io.splashdam.broker.simulation.cluster.Machine.Failure.KILL;
import static io.splashdam.broker.simulation.cluster.Machine.Failure.POWER_LOSS;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Crashes a broker at each disk operation from its start until it has truncated, restarted or deleted a log. */
class InterruptedLogChangesTest {
    private final LoggedErrors errors = new LoggedErrors();

    @AfterEach
    void restoreLogging() {
        errors.close();
    }

    @Test
    void anInterruptedTruncationIsCompleted() throws IOException {
        crashAtEachOperation(script -> {}, "a", "b", "c", "d", "e", "f", "g");
    }

    @Test
    void anInterruptedRestartOfALogIsCompleted() throws IOException {
        crashAtEachOperation(script -> script.deleteRecordsBelow(6), "g");
    }

    @Test
    void aReplicaReturnsAfterItsDeletionWasInterrupted() throws IOException {
        crashAtEachOperation(
                script -> script.controller.reassign(script.partition.id, List.of(2)),
                "a",
                "b",
                "c",
                "d",
                "e",
                "f",
                "g");
    }

    private static void crashAtEachOperation(Consumer<Script> whileDown, String... expected) throws IOException {
        boolean hasCrashed = true;
        for (int operation = 0; hasCrashed; operation++) {
            Script script = divergedOnBroker1();
            whileDown.accept(script);
            hasCrashed = startAndCrash(script, operation);
            script.start(1);
            assertThat(script.cluster.machine(1).disk().exists("logs/t-0")).isEqualTo(script.replica(1) != null);

            script.controller.reassign(script.partition.id, List.of(2, 1));
            script.heal();

            assertThat(script.keysOn(1)).as("after operation %d", operation).containsExactly(expected);
        }
    }

    private static Script divergedOnBroker1() {
        Script script = new Script(List.of(1, 2), 1, Map.of());
        script.commit("a");
        script.isolate(1);
        script.append("x", "y", "z");
        script.fail(1, KILL);
        script.reconnect();
        script.awaitIsr(2);
        script.commit("b", "c", "d", "e", "f", "g");
        return script;
    }

    private static boolean startAndCrash(Script script, int operation) {
        Machine machine = script.cluster.machine(1);
        machine.crashAfter(operation, () -> script.fail(1, operation % 2 == 0 ? KILL : POWER_LOSS));
        machine.start();
        script.cluster.time.runFor(300);
        machine.crashAfter(Long.MAX_VALUE, () -> {});
        return !machine.isRunning();
    }
}

package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.Test;

/** Exactly-once applications continue while brokers fail. */
class ApplicationFailoverIT extends ClusterFixture {
    @Test
    void brokersAreKilledAndPaused() throws Exception {
        new ApplicationRounds(cluster, SEED).run(ROUNDS, (victim, isLasting, random) -> {
            if (random.nextBoolean()) {
                victim.pause();
                return new ApplicationRounds.Fault("SIGSTOP", victim::resume);
            }
            victim.kill().join();
            return new ApplicationRounds.Fault("SIGKILL", victim::launch);
        });
    }

    @Test
    void theNetworkIsCutAndHealed() throws Exception {
        assumeTrue(
                NetworkCuts.isAvailable(), "This test requires network namespaces, unshare, nsenter, ip and iptables.");
        Process rounds = NetworkCuts.inNewNamespace(SumPrograms.command(NetworkCuts.class, directory, ROUNDS, SEED));
        Runtime.getRuntime().addShutdownHook(new Thread(rounds::destroy));
        rounds.getInputStream().transferTo(System.out);
        assertThat(rounds.waitFor()).isZero();
    }
}

package io.splashdam.app.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.CommandRun;
import io.splashdam.samples.Samples;
import org.junit.jupiter.api.Test;

class SampleCommandIT {
    @Test
    void anUnknownSampleIsAnsweredWithTheKnownOnes() {
        CommandRun run = CommandRun.of("sample", "pageview");

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).contains("[accesslog, enrichment, newsfeed, pageviews, payments, prices]");
    }

    @Test
    void theHelpDescribesEverySample() {
        assertThat(CommandRun.of("sample", "--help").out()).contains(Samples.ALL.keySet());
    }

    @Test
    void aSamplePrintsItsResults() {
        CommandRun run = CommandRun.of("sample", "newsfeed");

        assertThat(run.exitCode()).isZero();
        assertThat(run.out()).endsWith("rebuilt from the events: identical\n");
    }
}

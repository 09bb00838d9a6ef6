package io.splashdam.streams.engine.changes;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.ApplicationsTopic;
import io.splashdam.broker.failure.FormatVersion;
import io.splashdam.streams.engine.log.CompactedTopic;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.log.Renewals;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import io.splashdam.streams.engine.testing.MemoryLog;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The application "own" reads the topic "in" and writes the topic "out". */
class AnnouncementsTest {
    private static final Interest OWN = new Interest(Set.of("own"), Set.of("out"), Set.of("in"), Set.of("out"));

    private final MemoryLog log = new MemoryLog(ApplicationsTopic.PARTITIONS);
    private final Announcements announcements = new Announcements(log);

    @Test
    void keepsOnlyTheChainsOfItsTopics() {
        announce("first", "a", "b");
        announce("last", "c", "d");
        announce("unrelated", "x", "y");
        announce("sibling", "in", "z");
        announce("second", "b", "in");
        announce("next", "out", "c");
        announce("own", "in", "out");
        write(ApplicationsTopic.SUMMARIES, "claimant", summary("y", "out") + "claimed=out\n");
        assertThat(follow()).containsExactly("claimant", "first", "last", "next", "own", "second");
        assertThat(announcements.follow(OWN)).isFalse();
    }

    @Test
    void newWriterBringsBackTheDroppedOneBeforeIt() {
        announce("first", "a", "b");
        assertThat(follow()).isEmpty();
        announce("second", "b", "in");
        assertThat(follow()).containsExactly("first", "second");
    }

    @Test
    void writerThatReturnsBringsBackItsChain() {
        announce("second", "b", "in");
        announce("first", "a", "b");
        assertThat(follow()).containsExactly("first", "second");
        announce("second", "b", "elsewhere");
        assertThat(follow()).doesNotContain("second");
        announce("second", "b", "in");
        assertThat(follow()).containsExactly("first", "second");
    }

    @Test
    void writerRemainsWhenItsCycleIsOpened() {
        announce("next", "out", "b");
        announce("third", "b", "c");
        assertThat(follow()).containsExactly("next", "third");
        announce("fourth", "c", "in");
        assertThat(follow()).containsExactly("fourth", "next", "third");
        write(ApplicationsTopic.SUMMARIES, "next", "");
        assertThat(follow()).containsExactly("fourth", "third");
        announce("unrelated", "x", "y");
        assertThat(follow()).containsExactly("fourth", "third");
    }

    @Test
    void newInputBringsBackItsWriter() {
        announce("other", "a", "more");
        assertThat(follow()).isEmpty();
        announcements.follow(new Interest(OWN.members(), OWN.outputs(), Set.of("in", "more"), OWN.behind()));
        assertThat(announcements.all()).extracting(TopologySummary::id).containsExactly("other");
    }

    @Test
    void garbageCountsAsADeletion() {
        List<String> garbage = List.of(
                "",
                "\0",
                summary("a", "in") + "version=2",
                summary("a", "in") + "sub-topologies=0,0",
                summary("a", "in") + ",".repeat(1_000_000));
        for (String text : garbage) {
            announce("writer", "a", "in");
            assertThat(follow()).containsExactly("writer");
            write(ApplicationsTopic.SUMMARIES, "writer", text);
            assertThat(follow()).isEmpty();
        }
    }

    @Test
    void largeReadersAreLimitedAndDoNotDisplaceAWriter() {
        String padding = "padding=" + "x".repeat(1_000_000);
        for (int number = 0; number < 10; number++) {
            write(ApplicationsTopic.SUMMARIES, "reader" + number, summary("out", "") + padding);
        }
        write(ApplicationsTopic.SUMMARIES, "writer", summary("a", "in") + padding);
        assertThat(follow()).containsExactly("reader0", "reader1", "reader2", "reader3", "writer");
        assertThat(announcements.hasOverflowed()).isTrue();
    }

    @Test
    void singleReadingReturnsTheLastMatchingSummaries() {
        announce("moved", "a", "in");
        announce("writer", "a", "in");
        announce("moved", "a", "elsewhere");
        write(ApplicationsTopic.SUMMARIES, FormatVersion.KEY, "999");
        assertThat(Announcements.matching(log, each -> each.topics("outputs").anyMatch("in"::equals)))
                .extracting(TopologySummary::id)
                .containsExactly("writer");
    }

    @Test
    void renewalsAreKeptOnlyForFollowedApplications() {
        Renewals renewals = new Renewals(log, 10);
        write(ApplicationsTopic.RENEWALS, "a", "1000");
        write(ApplicationsTopic.RENEWALS, "b", "1000");
        write(ApplicationsTopic.RENEWALS, "a/stopped", "no time");
        renewals.follow(Set.of("a"));
        assertThat(renewals.isSilent("a", 1_000)).isFalse();
        assertThat(renewals.hasStopped("a", 1_000)).isFalse();
        assertThat(renewals.isSilent("b", 1_000)).isTrue();
        renewals.follow(Set.of("b"));
        assertThat(renewals.isSilent("a", 1_000)).isTrue();
        assertThat(renewals.isSilent("b", 1_000)).isFalse();
    }

    @Test
    void applicationWithAnUnrecordedInstanceHasNotStopped() {
        for (int number = 0; number < 10_000; number++) {
            write(ApplicationsTopic.RENEWALS, "many/instance/" + number, "1000");
        }
        write(ApplicationsTopic.RENEWALS, "a/instance/running", "1000");
        write(ApplicationsTopic.RENEWALS, "a/stopped", "1000");
        write(ApplicationsTopic.RENEWALS, "b/stopped", "1000");
        Renewals renewals = new Renewals(log, 10);
        renewals.follow(Set.of("many", "a", "b"));
        assertThat(renewals.hasStopped("a", 1_000)).isFalse();
        assertThat(renewals.hasStopped("b", 1_000)).isTrue();
    }

    private List<String> follow() {
        announcements.follow(OWN);
        return announcements.all().stream().map(TopologySummary::id).toList();
    }

    private void announce(String id, String input, String output) {
        write(ApplicationsTopic.SUMMARIES, id, summary(input, output));
    }

    private static String summary(String input, String output) {
        return "version=1\nsub-topologies=0\n0.tasks=1\n0.inputs=" + input + "\n0.outputs=" + output + "\n";
    }

    private void write(int partition, String key, String value) {
        try (OutputTransaction writer = log.transaction("any", "definitions", ProcessingGuarantee.AT_LEAST_ONCE)) {
            writer.topic(ApplicationsTopic.NAME).append(partition, CompactedTopic.row(key, value, 0));
            writer.commit();
        }
    }
}

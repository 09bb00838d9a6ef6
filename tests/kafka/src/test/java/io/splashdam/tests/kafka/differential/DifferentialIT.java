package io.splashdam.tests.kafka.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.broker.process.KafkaProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks that the responses of Splashdam and Apache Kafka 4.4 are equal, except for each {@link AllowedDifference}. */
@Timeout(900)
class DifferentialIT {
    private static final Path PAGE = Path.of("..", "..", "docs", "reference", "compatibility.md");

    /**
     * Settings that let Kafka behave as Splashdam does by default: partitions are assigned immediately, before the
     * response, and internal topics have the same number of partitions.
     */
    private static final String[] AS_OURS = {
        "group.consumer.assignment.interval.ms=0",
        "group.initial.rebalance.delay.ms=0",
        "group.streams.assignment.interval.ms=0",
        "group.share.assignment.interval.ms=0",
        "group.streams.initial.rebalance.delay.ms=0",
        "group.consumer.assignor.offload.enable=false",
        "offsets.topic.num.partitions=4",
        "transaction.state.log.num.partitions=4",
        "share.coordinator.state.topic.num.partitions=4",
        "transaction.abort.timed.out.transaction.cleanup.interval.ms=100"
    };

    /** The messages of Kafka's successful responses that are not null. A version without the field shows an empty text. */
    private static final List<String> MESSAGES_OF_SUCCESSES = List.of(
            "DescribeConfigs results.errorMessage=",
            "DescribeQuorum errorMessage=",
            "FindCoordinator coordinators.errorMessage=",
            "FindCoordinator errorMessage=",
            "FindCoordinator errorMessage=NONE",
            "UpdateFeatures results.errorMessage=NONE");

    @TempDir
    Path directory;

    @Test
    @Tag("soak")
    void responsesAreEqualToKafkas() throws Exception {
        Set<AllowedDifference> needed = EnumSet.noneOf(AllowedDifference.class);
        assertThat(unexplained(Script.whole(), needed)).isEmpty();
        assertThat(unexplained(Script.ofCombinations(), needed))
                .as("repeat with -Dcombinations.seed=" + CombinationSteps.SEED)
                .isEmpty();
        assertThat(needed).isEqualTo(EnumSet.allOf(AllowedDifference.class));
    }

    @Test
    @Tag("soak")
    void exhaustedEpochsAreHandledAsInKafka() throws Exception {
        assertThat(unexplained(Script.ofEpochs(), EnumSet.noneOf(AllowedDifference.class)))
                .isEmpty();
    }

    @Test
    @Tag("soak")
    void shareSessionsAreEqualToKafkas() throws Exception {
        assertThat(unexplained(Script.ofShareSessions(), EnumSet.noneOf(AllowedDifference.class)))
                .isEmpty();
    }

    /**
     * Returns the differences that are not allowed.
     *
     * @param needed receives the allowed differences that occurred
     */
    private List<Difference> unexplained(List<Step> steps, Set<AllowedDifference> needed) throws Exception {
        List<Difference> found;
        Path data = Files.createTempDirectory(directory, "brokers");
        try (KafkaProcess process = KafkaProcess.start(data, AS_OURS);
                Splashdam splashdam = Splashdam.open(
                        data.resolve("ours"),
                        Map.of(
                                "group.consumer.assignment.interval.ms",
                                "0",
                                "group.streams.assignment.interval.ms",
                                "0",
                                "group.share.assignment.interval.ms",
                                "0",
                                "group.streams.initial.rebalance.delay.ms",
                                "0"));
                Side kafka = new Side(process.bootstrap());
                Side ours = new Side(splashdam.listen(0))) {
            found = Difference.of(steps, kafka, ours);
        }
        List<Difference> unexplained = new ArrayList<>();
        for (Difference difference : found) {
            List<AllowedDifference> allowed = EnumSet.allOf(AllowedDifference.class).stream()
                    .filter(each -> each.covers(difference))
                    .toList();
            needed.addAll(allowed);
            if (allowed.isEmpty()) {
                unexplained.add(difference);
            }
        }
        System.out.println("differential: " + steps.size() + " requests, " + found.size() + " fields differ, "
                + unexplained.size() + " of them unexplained");
        return unexplained;
    }

    /**
     * Runs without Kafka. Checks that all requests can be sent to Splashdam, that none closes the connection, and that
     * successes have Kafka's messages.
     */
    @Test
    void allRequestsOfTheScriptAreAnswered() {
        List<String> closed = new ArrayList<>();
        Set<String> messages = new TreeSet<>();
        try (Splashdam splashdam = Splashdam.inMemory();
                Side ours = new Side(splashdam.listen(0))) {
            for (Step step : Script.whole()) {
                ApiKeys api = ApiKeys.forId(step.request().apply(ours).apiKey());
                Map<String, String> response = ours.serves(api.id) ? ours.ask(step) : Map.of();
                if (response.equals(Map.of("connection", "closed"))) {
                    closed.add(step.toString());
                }
                response.forEach((path, value) -> {
                    if (path.endsWith("errorMessage") && !value.equals("null")) {
                        messages.add(api.name + " " + path.replaceAll("\\[.*]", "") + "=" + value);
                    }
                });
            }
            assertThat(ours.serves(new MetadataRequestData().apiKey())).isTrue();
        }
        assertThat(closed).isEmpty();
        assertThat(messages).containsExactlyInAnyOrderElementsOf(MESSAGES_OF_SUCCESSES);
    }

    @Test
    void documentationListsAllowedDifferences() throws Exception {
        List<String> page = Files.readAllLines(PAGE);
        int heading = page.indexOf("## Responses that differ");
        List<String> rows = new ArrayList<>();
        for (AllowedDifference each : AllowedDifference.values()) {
            rows.add(each.row());
        }
        assertThat(heading).as("the heading in " + PAGE).isNotNegative();
        List<String> shown = page.subList(heading + 1, page.size()).stream()
                .dropWhile(line -> !line.startsWith("|---"))
                .skip(1)
                .takeWhile(line -> line.startsWith("|"))
                .toList();
        assertThat(shown)
                .as("the table in " + PAGE + " must be:\n" + String.join("\n", rows) + "\n")
                .isEqualTo(rows);
    }
}

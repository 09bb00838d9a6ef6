package io.splashdam.perf.compare.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PipelineJobsTest {
    @TempDir
    Path temp;

    @Test
    void theMeasuredProgramsAreThoseOfTheDocumentation() throws IOException {
        String windowed = source(RevenueJob.WITH_WINDOWS);
        assertThat(Files.readString(Path.of("../docs/start/first-pipeline.md")))
                .as("copy the main method of the page to the resource %s", RevenueJob.WITH_WINDOWS.splashdamSource())
                .contains(windowed.substring(windowed.indexOf("    public static void main")) + "```");
        assertThat(Files.readString(Path.of("../README.md")).replace("Revenue", "Sums"))
                .as("copy the program of the README to the resource %s", RevenueJob.WITHOUT_WINDOWS.splashdamSource())
                .contains(source(RevenueJob.WITHOUT_WINDOWS));
    }

    private static String source(RevenueJob job) throws IOException {
        try (InputStream in = RevenueJob.class.getResourceAsStream(job.splashdamSource())) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void aPartOfANameSelectsWorkloads() {
        assertThat(selectedBy("pipeline")).hasSize(6);
        assertThat(selectedBy("pipeline-delays")).containsExactly("pipeline-delays-heap", "pipeline-delays-rocksdb");
        assertThat(selectedBy("pipeline-revenue-heap")).containsExactly("pipeline-revenue-heap");
        assertThat(selectedBy("general"))
                .containsExactly(
                        "general-visits-heap",
                        "general-payments-heap",
                        "general-accounts-rocksdb",
                        "general-silences-heap",
                        "general-hotkey-heap");
        assertThat(selectedBy("patterns")).containsExactly("patterns-attempts-heap");
        assertThat(selectedBy("pipe")).isEmpty();
    }

    @Test
    void aPipelineOnKafkaIsSelectedWithOrWithoutItsInstances() {
        assertThat(KafkaWorkload.ALL).allMatch(workload -> workload.isSelectedBy("kafka"));
        assertThat(KafkaWorkload.ALL)
                .filteredOn(workload -> workload.isSelectedBy("kafka-sums") || workload.isSelectedBy("kafka-delays-2"))
                .extracting(KafkaWorkload::name)
                .containsExactly("kafka-sums-1", "kafka-sums-2", "kafka-delays-2");
    }

    private static List<String> selectedBy(String word) {
        return PipelineWorkload.ALL.stream()
                .filter(workload -> workload.isSelectedBy(word))
                .map(PipelineWorkload::name)
                .toList();
    }

    @Test
    void theCheckAcceptsAnyOrderButNoMissingRepeatedOrChangedRow() throws IOException {
        JobInput input = JobInput.generate(new DelaysJob(), 2_000, Files.createDirectory(temp.resolve("input")));
        List<String> rows = new ArrayList<>(input.expected());
        Collections.reverse(rows);
        check(input, rows);

        String last = rows.remove(0);
        assertThatThrownBy(() -> check(input, rows)).hasMessageEndingWith("no row instead of " + last);
        rows.add(last.replace("minutes\":", "minutes\":1"));
        assertThatThrownBy(() -> check(input, rows)).hasMessageEndingWith(" instead of " + last);
        rows.set(rows.size() - 1, last);
        rows.add(last);
        assertThatThrownBy(() -> check(input, rows)).hasMessageEndingWith(last + " instead of no row");
    }

    private void check(JobInput input, List<String> rows) throws IOException {
        Files.write(Files.createDirectories(temp.resolve("ranking")).resolve("part-0"), rows);
        input.check(temp);
    }
}

package io.splashdam.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.console.InstanceReport.AwaitedInput;
import io.splashdam.broker.console.InstanceReport.Input;
import io.splashdam.broker.console.InstanceReport.Kind;
import io.splashdam.broker.console.InstanceReport.Node;
import io.splashdam.broker.console.InstanceReport.Operator;
import io.splashdam.broker.console.InstanceReport.Store;
import io.splashdam.broker.console.InstanceReport.Task;
import io.splashdam.broker.console.InstanceReport.Waiting;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PushedReportsTest {
    private static final PushedReports REPORTS = new PushedReports(
            List.of(new InstanceReport(
                    "app",
                    "1",
                    "höst",
                    "library",
                    "RUNNING",
                    Long.MAX_VALUE,
                    2,
                    Map.of("exchange", "local"),
                    "",
                    List.of(new Node(
                            "out",
                            Kind.SINK,
                            3,
                            List.of("in"),
                            List.of("topic"),
                            List.of("store"),
                            "to",
                            "App.java:1",
                            1,
                            "conversion",
                            "")),
                    Map.of(
                            "out",
                            new Operator(
                                    4,
                                    5,
                                    3,
                                    -1,
                                    new InstanceReport.Calls(1, 2, 3, 4, 5, 6, 7, 8, "call", "IOException"),
                                    Map.of("late", 6L),
                                    Map.of("frame", 7),
                                    "stuck",
                                    "late",
                                    new WaitingResults(12, true, 13, WaitingResults.Awaited.WATERMARK))),
                    List.of(new Input("topic", 8, 9, 10)),
                    List.of(new Task(
                            "0_0",
                            0,
                            11,
                            List.of(new Store("store", 12, 13)),
                            new Waiting(14, List.of(new AwaitedInput("topic", 15, "writer")), 16, "cause"))),
                    List.of(new StepReport(
                            "join",
                            "join",
                            "App.java:2",
                            17,
                            18,
                            20,
                            Map.of("late", 19L),
                            Map.of("kept_no_partner", 1L),
                            new JoinReport(21, 22, true, List.of("'a'"), List.of("'b'"), "'c'"))))),
            List.of(new ConnectorReport(
                    "pipeline",
                    "name",
                    "host",
                    true,
                    "file",
                    List.of("topic"),
                    "group",
                    "errors",
                    "FAILED",
                    1,
                    2,
                    3,
                    4,
                    5,
                    "conflict",
                    "line 5",
                    List.of(),
                    "error")));

    @Test
    void decodedReportsEqualTheEncodedOnes() {
        assertThat(PushedReports.decode(REPORTS.encode())).isEqualTo(REPORTS);
    }

    @Test
    void anotherEncodingRequiresAnotherTag() {
        assertThat(PushedReports.TAG + " " + REPORTS.encode().hashCode()).isEqualTo("reports13 1829143783");
    }
}

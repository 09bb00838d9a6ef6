package io.splashdam.perf;

import io.splashdam.perf.cluster.Workspace;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.scale.Curve;
import io.splashdam.perf.scale.CurveResult;
import io.splashdam.perf.scale.Point;
import io.splashdam.perf.scale.ScalePlan;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.plot.Numbers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code perf scale}. */
@Command(
        name = "scale",
        description = "Measure how cost grows with partitions, connections, record size, state, depth and instances.",
        footerHeading = "%n",
        footer = {
            "All curves take about 20 minutes on two cores, and up to 6 GB of temporary data.",
            "",
            "Examples:",
            "  splashdam perf scale --results results",
            "  splashdam perf scale --curves partitions --sizes 100,2000 --set durability=os",
            "  splashdam perf scale --curves state --app state.memory=1gb -o json"
        })
final class ScaleCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Option(
            names = "--curves",
            split = ",",
            paramLabel = "NAME",
            description = "Some of ${COMPLETION-CANDIDATES} (default: all).")
    private List<Curve> curves = List.of(Curve.values());

    @Option(names = "--sizes", split = ",", paramLabel = "N", description = "Other points for a single curve.")
    private List<Integer> sizes = List.of();

    @Option(
            names = "--seconds",
            paramLabel = "N",
            description = "Length of each measured phase of a point (default: ${DEFAULT-VALUE}).")
    private double seconds = 2;

    @Option(
            names = "--results",
            paramLabel = "DIR",
            description = "Where scale-NAME.json and scale-NAME.svg are written (default: the current directory).")
    private Path results = Path.of(".");

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            description = "Where temporary data is kept, on the disk to be measured (default: the current directory).")
    private Path directory = Path.of("");

    @Option(names = "--set", paramLabel = "KEY=VALUE", description = "Setting of the broker. Repeatable.")
    private Map<String, String> settings = new LinkedHashMap<>();

    @Option(names = "--app", paramLabel = "KEY=VALUE", description = "Setting of the topologies. Repeatable.")
    private Map<String, String> application = new LinkedHashMap<>();

    @Mixin
    private OutputOptions output = new OutputOptions();

    ScaleCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws Exception {
        if (!(seconds > 0)) {
            throw CommandFailure.usage("--seconds is " + seconds, "use a number greater than 0");
        }
        if (!sizes.isEmpty() && (curves.size() > 1 || sizes.stream().anyMatch(size -> size < 1))) {
            throw CommandFailure.usage(
                    "--sizes " + sizes + " does not fit --curves " + curves, "use one curve, and sizes from 1");
        }
        return Workspaces.run(directory, workspace -> {
            Files.createDirectories(results);
            for (Curve curve : curves) {
                print(measure(curve, workspace));
            }
            return ExitCode.OK.number();
        });
    }

    private CurveResult measure(Curve curve, Workspace workspace)
            throws IOException, LoadFailure, InterruptedException {
        List<Integer> ascending = sizes.isEmpty()
                ? curve.sizes()
                : sizes.stream().distinct().sorted().toList();
        var plan = new ScalePlan(curve, ascending, seconds, settings, application);
        List<Point> points = new ArrayList<>();
        terminal.err().println(curve + ": warming up");
        plan.measure(workspace, point -> {
            points.add(point);
            terminal.err().println(curve + " " + point.size() + ": " + point.figures() + " " + point.limit());
            new CurveResult(plan, points).write(results);
        });
        return new CurveResult(plan, points);
    }

    private void print(CurveResult result) {
        if (output.isJson()) {
            terminal.out().println(result.toJson());
            return;
        }
        Curve curve = result.plan().curve();
        List<String> headings = new ArrayList<>(List.of(curve.name()));
        curve.figures().forEach(figure -> headings.add(figure.name().replace('_', ' ')));
        headings.add("LIMIT");
        var table = new Table(headings.toArray(String[]::new));
        for (Point point : result.points()) {
            List<String> cells = new ArrayList<>(List.of(String.format(Locale.ROOT, "%,d", point.size())));
            curve.figures().forEach(figure -> cells.add(Numbers.brief(point.value(figure))));
            cells.add(point.limit());
            table.row(cells.toArray());
        }
        table.print(terminal.out());
        terminal.out().println();
        terminal.out().flush();
    }
}

package io.splashdam.perf;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.measure.ShownSettings;
import io.splashdam.perf.nexmark.NexmarkJob;
import io.splashdam.perf.topology.RunFigures;
import io.splashdam.perf.topology.TopicAccess;
import io.splashdam.perf.topology.TopologyDriver;
import io.splashdam.perf.topology.TopologyHost;
import io.splashdam.shell.Json;
import io.splashdam.shell.StopSignal;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Runs each query on each library, and prints the figures of every run. */
final class NexmarkRuns {
    private final List<NexmarkJob> jobs;
    private final int warmRuns;
    private final boolean hasOneJvm;
    private final Map<Library, TopologyHost> hosts = new HashMap<>();
    private final Terminal terminal;
    private final boolean isJson;
    private final Table table = new Table(
            "QUERY",
            "LIBRARY",
            "RUN",
            "EVENTS",
            "OUTPUTS",
            "EVENTS/S",
            "CPU S/M",
            "BROKER CPU S/M",
            "RSS MB",
            "FIRST RESULT MS");

    NexmarkRuns(List<NexmarkJob> jobs, int warmRuns, boolean hasOneJvm, Terminal terminal, boolean isJson) {
        this.jobs = jobs;
        this.warmRuns = warmRuns;
        this.hasOneJvm = hasOneJvm;
        this.terminal = terminal;
        this.isJson = isJson;
    }

    /** Describes a library. The settings are only printed. */
    record Library(String name, Map<String, String> settings, Hosts hosts) {
        Library {
            settings = ShownSettings.of(settings);
        }
    }

    /** Creates hosts. */
    interface Hosts {
        TopologyHost create() throws IOException;
    }

    /** Holds a line of {@code -o json}. The figures are those of {@link RunFigures}. */
    record Line(
            String query,
            String library,
            String run,
            long events,
            long outputs,
            double seconds,
            double eventsPerS,
            @JsonProperty("cpu_s_per_million") double cpuSPerMillion,

            @JsonProperty("broker_cpu_s_per_million") @Nullable
            Double brokerCpuSPerMillion,

            double rssMb,
            double firstResultMs,
            Map<String, String> settings) {}

    void run(TopicAccess topics, LongSupplier brokerCpuNs, List<Library> libraries) throws LoadFailure, IOException {
        String prefix = "perf-" + UUID.randomUUID().toString().substring(0, 8) + "-";
        try (var driver = new TopologyDriver(topics, prefix, brokerCpuNs);
                var signal = new StopSignal(driver::cancel)) {
            runAll(driver, libraries);
        } finally {
            if (!table.isEmpty()) {
                table.print(terminal.out());
                libraries.forEach(library -> terminal.out().println(library.name() + ": " + library.settings()));
            }
        }
    }

    private void runAll(TopologyDriver driver, List<Library> libraries) throws LoadFailure, IOException {
        try {
            for (NexmarkJob job : jobs) {
                for (Library library : libraries) {
                    run(driver, job, library);
                    if (!hasOneJvm) {
                        closeHosts();
                    }
                }
            }
        } finally {
            closeHosts();
        }
    }

    private TopologyHost host(Library library) throws IOException {
        TopologyHost host = hosts.get(library);
        if (host == null) {
            host = library.hosts().create();
            hosts.put(library, host);
        }
        return host;
    }

    private void closeHosts() {
        hosts.values().forEach(TopologyHost::close);
        hosts.clear();
    }

    private void run(TopologyDriver driver, NexmarkJob job, Library library) throws LoadFailure, IOException {
        String name = job.query() + " on " + library.name();
        terminal.err().printf("%s: %s, %,d events%n", name, job.query().title(), job.records());
        TopologyHost host = host(library);
        try {
            for (int run = 0; run <= warmRuns; run++) {
                Line line = line(job, library, run == 0 ? "cold" : "warm", driver.throughput(job, host));
                terminal.err().printf("%s: %,.0f events/s %s, correct%n", name, line.eventsPerS(), line.run());
                print(line);
            }
        } catch (LoadFailure e) {
            throw new LoadFailure(name + ": " + e.getMessage(), e);
        }
    }

    private static Line line(NexmarkJob job, Library library, String run, RunFigures figures) {
        return new Line(
                job.query().toString(),
                library.name(),
                run,
                figures.inputs(),
                figures.outputs(),
                figures.seconds(),
                figures.inputsPerS(),
                figures.applicationCpuSPerMillion(),
                figures.brokerCpuNs() == 0 ? null : figures.brokerCpuSPerMillion(),
                figures.residentBytes() / 1e6,
                figures.firstResultMs(),
                library.settings());
    }

    private void print(Line line) {
        if (isJson) {
            terminal.out().println(Json.line(line));
            return;
        }
        table.row(
                line.query(),
                line.library(),
                line.run(),
                line.events(),
                line.outputs(),
                Math.round(line.eventsPerS()),
                twoDecimals(line.cpuSPerMillion()),
                twoDecimals(line.brokerCpuSPerMillion()),
                Math.round(line.rssMb()),
                Math.round(line.firstResultMs()));
    }

    private static String twoDecimals(@Nullable Double value) {
        return value == null ? "" : String.format(Locale.ROOT, "%.2f", value);
    }
}

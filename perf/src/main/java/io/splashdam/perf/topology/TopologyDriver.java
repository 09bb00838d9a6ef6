package io.splashdam.perf.topology;

import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.topology.OutputDigest.Summary;
import io.splashdam.perf.workload.Job;
import io.splashdam.shell.measure.ProcessFigures;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;

/**
 * Fills the inputs of jobs, and measures applications that process them. Each run is a new application with empty
 * stores. Closing the driver deletes all its topics. Owned by one thread, except for {@link #cancel}.
 */
public final class TopologyDriver implements AutoCloseable {
    static final String CANCELLED = "the run was cancelled";

    private final TopicAccess topics;
    private final String prefix;
    private final LongSupplier brokerCpuNs;
    private final Set<String> filled = new HashSet<>();
    private final Map<Job, Summary> expected = new HashMap<>();
    private volatile boolean isCancelled;
    private int runs;

    /**
     * Creates a driver. All its jobs must have the same seed, because they share their inputs.
     *
     * @param prefix begins the names of all topics and applications; nothing else may begin with it
     * @param brokerCpuNs returns the CPU time of the brokers since their start, or 0 if it is unknown
     */
    public TopologyDriver(TopicAccess topics, String prefix, LongSupplier brokerCpuNs) {
        this.topics = topics;
        this.prefix = prefix;
        this.brokerCpuNs = brokerCpuNs;
    }

    /** Measures how fast an application processes an input that is already in the log. */
    public RunFigures throughput(Job job, TopologyHost host) throws LoadFailure {
        List<String> inputs = fill(job);
        Summary results = expected.computeIfAbsent(job, Summary::expectedOf);
        var actual = new OutputDigest(job.emitsUpdates(), job.numberedKeys());
        String id = newApplicationId(job);
        RunFigures figures;
        try (TopicAccess.Reader reader = createOutput(id)) {
            var run = new ApplicationRun(host, reader, results, actual, () -> isCancelled);
            figures = measure(run, job, host, id, inputs, run::awaitCorrect);
        }
        topics.deleteAll(id + "-");
        return figures;
    }

    /** Blocks until the output of a running application is correct. */
    private interface Completion {
        void await() throws LoadFailure;
    }

    private RunFigures measure(
            ApplicationRun run, Job job, TopologyHost host, String id, List<String> inputs, Completion completion)
            throws LoadFailure {
        long applicationBeforeNs = host.usage().cpuNs();
        long brokerBeforeNs = brokerCpuNs.getAsLong();
        long startNs = System.nanoTime();
        host.start(job, id, inputs, output(id));
        long runningNs = run.awaitRunning();
        long runningCpuNs = host.usage().cpuNs();
        completion.await();
        long endNs = System.nanoTime();
        var processing = new RunFigures.Processing(
                (runningNs - startNs) / 1e6,
                (endNs - runningNs) / 1e9,
                host.usage().cpuNs() - runningCpuNs,
                run.longestGapMs());
        // A result such as a maximum can be right before all of the input has been read.
        while (!run.isCorrect()
                || !(job.endsWithItsOutput() || host.hasEnded() || topics.hasCommittedAll(id, inputs))) {
            run.poll((key, value) -> {});
            endNs = System.nanoTime();
        }
        ProcessFigures application = host.usage();
        var figures = new RunFigures(
                job.records(),
                run.outputs(),
                (endNs - runningNs) / 1e9,
                (run.firstResultNs().orElse(endNs) - startNs) / 1e6,
                application.cpuNs() - applicationBeforeNs,
                brokerCpuNs.getAsLong() - brokerBeforeNs,
                application.residentBytes(),
                processing);
        run.finish();
        return figures;
    }

    /** Creates and fills the input topics of a job, unless a previous run has done so. */
    private List<String> fill(Job job) throws LoadFailure {
        List<String> inputs = job.topics().stream().map(name -> prefix + name).toList();
        List<String> missing = inputs.stream().filter(filled::add).toList();
        if (missing.isEmpty()) {
            return inputs;
        }
        for (String topic : missing) {
            topics.create(topic);
        }
        try (TopicAccess.Writer writer = topics.writer(inputs, true)) {
            job.generate((topic, timestampMs, key, value) -> {
                if (isCancelled) {
                    throw new CancellationException();
                }
                if (missing.contains(inputs.get(topic))) {
                    writer.append(topic, timestampMs, key, value);
                }
            });
        } catch (CancellationException e) {
            throw new LoadFailure(CANCELLED, e);
        }
        return inputs;
    }

    /** Records the time from when each record is due until its count has been read, in microseconds. */
    public RunFigures latency(PacedCount count, TopologyHost host, Histogram us) throws LoadFailure {
        Job job = count.job();
        String id = newApplicationId(job);
        List<String> inputs = List.of(id + "-in");
        topics.create(inputs.get(0));
        RunFigures figures;
        try (TopicAccess.Reader reader = createOutput(id);
                TopicAccess.Writer writer = topics.writer(inputs, false)) {
            var run = new ApplicationRun(host, reader, count.expected(), new OutputDigest(false), () -> isCancelled);
            figures = measure(run, job, host, id, inputs, () -> count.measure(writer, run, us));
        }
        topics.deleteAll(id + "-");
        return figures;
    }

    private String newApplicationId(Job job) {
        return prefix + job.name() + "-" + ++runs;
    }

    private TopicAccess.Reader createOutput(String id) throws LoadFailure {
        topics.create(output(id));
        return topics.reader(output(id));
    }

    private static String output(String id) {
        return id + "-out";
    }

    /** Lets the current run and all later ones fail soon. Thread-safe. */
    public void cancel() {
        isCancelled = true;
    }

    /** Deletes the topics. Close the hosts first, because an application that is running creates topics again. */
    @Override
    public void close() {
        topics.deleteAll(prefix);
    }
}

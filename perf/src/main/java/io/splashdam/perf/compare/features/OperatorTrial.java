package io.splashdam.perf.compare.features;

import io.splashdam.perf.compare.features.OperatorInput.Message;
import io.splashdam.perf.embedded.streams.BacklogRuns;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.perf.topology.OutputDigest;
import java.nio.file.Path;
import java.util.List;

/** Runs an operator on an embedded broker that has its input, and the operator's loop on the same bytes in memory. */
final class OperatorTrial implements Trial {
    private final OperatorCase operator;
    private final List<Message> input;
    private final BacklogRuns runs;
    private final LoopOutput output = new LoopOutput();

    OperatorTrial(OperatorCase operator, long records, Path directory) {
        this.operator = operator;
        this.input = OperatorInput.generate(operator.input(), records);
        this.runs = new BacklogRuns(
                directory,
                OperatorInput.SECOND_TOPIC + 1,
                topics -> input.forEach(in -> topics.append(in.topic(), in.timestampMs(), in.key(), in.value())));
    }

    @Override
    public Object runFeature(CpuClock clock) throws LoadFailure {
        var digest = new OutputDigest(operator.hasUpdates());
        runs.run(operator::topology, clock::start, clock::stop, digest::add);
        return digest.summary();
    }

    @Override
    public Object runBaseline(CpuClock clock) {
        output.clear();
        clock.start();
        operator.loop().accept(input, output);
        clock.stop();
        var digest = new OutputDigest(operator.hasUpdates());
        output.forEach(digest::add);
        return digest.summary();
    }

    @Override
    public void close() {
        runs.close();
    }
}

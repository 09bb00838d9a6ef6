package io.splashdam.perf.compare;

import io.splashdam.shell.CommandFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/**
 * Holds everything that is known about a comparison. It is saved as JSON with these names in snake_case, and all other
 * forms are derived from it.
 *
 * @param format the version of the JSON format
 * @param isComplete false while workloads remain, and therefore also if the command was interrupted
 * @param busyShare the mean share of all cores that was in use just before the turns, from 0 to 1
 */
public record Report(
        int format,
        Run run,
        boolean isComplete,
        long seconds,
        double busyShare,
        Program splashdam,
        Program other,
        List<Result> results) {
    /** The version of the JSON format that this class reads and writes. */
    public static final int FORMAT = 1;

    /**
     * Describes how a comparison was started.
     *
     * @param startedAt in ISO 8601
     * @param nodes the number of nodes of each side, which is also the replication factor; 0 for whole pipelines and features
     * @param warmUpRecords the records that each side receives before its first warm figure
     */
    public record Run(
            String command,
            String startedAt,
            boolean isQuick,
            int pairs,
            int nodes,
            long warmUpRecords,
            Machine machine) {

        /** Returns false for whole pipelines and for features, which start no brokers. */
        public boolean hasBrokers() {
            return nodes > 0;
        }
    }

    /**
     * Describes the brokers of one side.
     *
     * @param command the command line of the first node, without local paths; empty for a broker that was running, and for pipelines
     * @param settings those that differ from the defaults
     */
    public record Program(String name, String command, Map<String, String> settings) {
        /** The other side of single features. */
        public static final Program BASELINE = new Program("the baseline", "", Map.of());
    }

    /** Returns true if single features were compared with their baselines. */
    public boolean comparesFeatures() {
        return other.equals(Program.BASELINE);
    }

    /** Reads a report that {@code --json} has saved. */
    public static Report read(Path file) {
        var mapper = JsonMapper.builderWithJackson2Defaults()
                .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
                .build();
        try {
            var tree = mapper.readTree(Files.readString(file));
            if (tree.path("format").asInt(0) != FORMAT) {
                throw new IOException("it is not a report of format " + FORMAT);
            }
            return mapper.treeToValue(tree, Report.class);
        } catch (IOException | JacksonException e) {
            throw CommandFailure.unreadable(file, e, "--from expects a file that --json has written");
        }
    }
}

import java.io.File;
import java.util.Map;
import org.apache.flink.api.common.serialization.SimpleStringEncoder;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.connector.file.sink.FileSink;
import org.apache.flink.core.fs.Path;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;

/** Holds what all compared programs of Flink share. They are compiled on demand, so that the build does not download Flink. */
final class FlinkJob {
    private FlinkJob() {}

    static StreamExecutionEnvironment environment(String stateBackend) {
        return StreamExecutionEnvironment.getExecutionEnvironment(Configuration.fromMap(Map.of(
                "state.backend.type", stateBackend,
                "execution.checkpointing.dir", file("checkpoints").toString(),
                "execution.checkpointing.interval", "1 s",
                // The job fails if a type would need Kryo, which is slow.
                "pipeline.generic-types", "false",
                "restart-strategy.type", "none",
                "rest.bind-address", "127.0.0.1",
                "jobmanager.bind-host", "127.0.0.1")));
    }

    static FileSink<String> lines(String directory) {
        return FileSink.forRowFormat(file(directory), new SimpleStringEncoder<String>()).build();
    }

    /** Returns a file in the working directory. */
    static Path file(String name) {
        return Path.fromLocalFile(new File(name));
    }
}

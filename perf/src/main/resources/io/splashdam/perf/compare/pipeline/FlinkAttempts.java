import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.flink.api.common.eventtime.WatermarkStrategy;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.cep.CEP;
import org.apache.flink.cep.nfa.aftermatch.AfterMatchSkipStrategy;
import org.apache.flink.cep.pattern.Pattern;
import org.apache.flink.cep.pattern.conditions.SimpleCondition;
import org.apache.flink.connector.file.src.FileSource;
import org.apache.flink.formats.csv.CsvReaderFormat;
import org.apache.flink.shaded.jackson2.com.fasterxml.jackson.dataformat.csv.CsvSchema;

/** Calculates the results of {@code attempts} with Flink's CEP library. The arguments are that name and the state backend. */
public final class FlinkAttempts {
    public record Attempt(String card, long ms, boolean ok, long cents) {}

    public static void main(String[] args) throws Exception {
        var flink = FlinkJob.environment(args[1]);
        var format = CsvReaderFormat.forSchema(CsvSchema.emptySchema().withHeader(), TypeInformation.of(Attempt.class));
        var file = FileSource.forRecordStreamFormat(format, FlinkJob.file("attempts.csv")).build();
        var time = WatermarkStrategy.<Attempt>forMonotonousTimestamps().withTimestampAssigner((attempt, previous) -> attempt.ms());
        // The source has one instance, because there is one file. An idle instance would hold the watermark.
        var attempts = flink.fromSource(file, time, "attempts").setParallelism(1).keyBy(Attempt::card);
        var pattern = Pattern.<Attempt>begin("failed", AfterMatchSkipStrategy.skipPastLastEvent())
                .where(SimpleCondition.of(attempt -> !attempt.ok()))
                .times(3)
                .followedBy("passed")
                .where(SimpleCondition.of(Attempt::ok))
                // Flink's duration excludes its end.
                .within(Duration.ofMinutes(10).plusMillis(1));
        CEP.pattern(attempts, pattern).select(FlinkAttempts::alert, Types.STRING).sinkTo(FlinkJob.lines("out"));
        flink.execute(args[0]);
    }

    private static String alert(Map<String, List<Attempt>> match) {
        Attempt first = match.get("failed").getFirst();
        return "{\"card\":\"" + first.card() + "\",\"since\":" + first.ms() + ",\"cents\":" + match.get("passed").getFirst().cents() + "}";
    }
}

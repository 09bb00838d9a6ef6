package io.splashdam.connect.oracle;

import io.splashdam.broker.process.Soak;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares random pipelines with SQL (docs/internals/design/time.md). {@code -Dsql.first=N -Dsql.seeds=N} selects the
 * seeds of the soaks.
 */
@Timeout(600)
class PipelinesEqualSqlIT {
    @TempDir
    private Path directory;

    private interface Check {
        String run(Checks checks) throws Exception;
    }

    @ParameterizedTest
    @ValueSource(longs = {16, 59, 67, 69})
    void pipelineEqualsSql(long seed) {
        check(seed, "manyPipelinesEqualSql", Checks::inThisProcess);
    }

    @ParameterizedTest
    @ValueSource(longs = 2)
    void unversionedTableReportsOtherRows(long seed) {
        check(seed, "manyUnversionedTablesReportOtherRows", Checks::withUnversionedTable);
    }

    @ParameterizedTest
    @ValueSource(longs = 2)
    void serviceCountsOrReportsEachRecord(long seed) {
        check(seed, "manyServicesCountOrReportEachRecord", Checks::live);
    }

    @ParameterizedTest
    @MethodSource("manySeeds")
    @Tag("soak")
    void manyPipelinesEqualSql(long seed) {
        check(seed, "manyPipelinesEqualSql", Checks::inThisProcess);
    }

    @ParameterizedTest
    @MethodSource("someSeeds")
    @Tag("soak")
    void manyUnversionedTablesReportOtherRows(long seed) {
        check(seed, "manyUnversionedTablesReportOtherRows", Checks::withUnversionedTable);
    }

    @ParameterizedTest
    @MethodSource("someSeeds")
    @Tag("soak")
    void manyServicesCountOrReportEachRecord(long seed) {
        check(seed, "manyServicesCountOrReportEachRecord", Checks::live);
    }

    @ParameterizedTest
    @MethodSource("someSeeds")
    @Tag("soak")
    void killedPipelinesEqualSql(long seed) {
        check(seed, "killedPipelinesEqualSql", Checks::killedWithItsBroker);
    }

    @ParameterizedTest
    @MethodSource("someSeeds")
    @Tag("soak")
    void pipelinesInTwoProcessesEqualSql(long seed) {
        check(seed, "pipelinesInTwoProcessesEqualSql", Checks::inTwoProcesses);
    }

    static LongStream manySeeds() {
        return seeds(Soak.size(300));
    }

    static LongStream someSeeds() {
        return seeds(Soak.size(30));
    }

    private static LongStream seeds(int count) {
        long first = Long.getLong("sql.first", 1);
        return LongStream.range(first, first + Integer.getInteger("sql.seeds", count));
    }

    /** Runs a check. The method {@code soak} repeats it with any seed. */
    private void check(long seed, String soak, Check check) {
        var checks = new Checks(seed, directory);
        try {
            System.out.printf("%s, seed %d: %s%n", soak, seed, check.run(checks));
        } catch (Exception | AssertionError e) {
            throw new AssertionError("""
                    Seed %1$d has failed: %2$s
                    %3$s
                    Repeat it with: mvn -pl connectors -am verify -Psoak -Dtest='PipelinesEqualSqlIT#%4$s' \
                    -Dsql.first=%1$d -Dsql.seeds=1""".formatted(seed, e.getMessage(), checks, soak), e);
        }
    }
}

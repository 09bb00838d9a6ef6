package io.splashdam.connect.internal.types;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.connect.TestSource;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.jdbc.Database;
import io.splashdam.connect.jdbc.JdbcSource;
import io.splashdam.connect.jdbc.JdbcTableSource;
import io.splashdam.pipeline.connector.InputReview;
import io.splashdam.pipeline.internal.graph.ConnectorProperties;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SourceFingerprintsTest {
    /** Pipelines store these texts. Another text would make them recalculate after an upgrade. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            type=files mode=feed path=./in/*.csv format=csv key=id settle.ms=5 | files in/*.csv, format=csv, csv.separator=',', key=id
            type=files mode=feed path=in format=csv csv.skip=2 csv.names=a,b csv.nullstr=NA,- csv.null.padding=true | files in, format=csv, csv.separator=',', csv.skip=2, csv.names=[a, b], csv.nullstr=[NA, -], csv.null.padding=true
            type=log path=a format=csv csv.locale=de_CH csv.locale.columns=a,b | log a, format=csv, csv.separator=',', csv.locale=de-CH, csv.locale.columns=[a, b]
            type=files mode=feed path=in format=json hive.partitioning=false filename.field=f | files in, format=json, hive.partitioning=false, filename.field=f
            type=files mode=mirror path=in format=parquet max.record.bytes=9 | files in, format=parquet
            type=log path=a.log format=json charset=latin1 rotation.wait.ms=5 | log a.log, format=json, charset=ISO-8859-1
            type=files mode=feed path=in move.to=done format=whole | files in, format=whole
            type=jdbc url=jdbc:postgresql://db:5432/shop?password=x table=t key=a,b refresh.ms=1 | all rows of t in shop, key=a,b
            type=jdbc url=jdbc:sqlserver://db:1433;password=x table=t | all rows of t in
            type=jdbc url=jdbc:sqlite:/home/a/shop.db table=t incrementing=id batch.max.rows=5 | new rows of t in shop.db, incrementing=id
            type=topic bootstrap=there:9092 from=orders | topic orders of another cluster
            type=http key=id token=secret | http requests, key=id
            type=http key=a.id header.X-Event=event signature=github secret=x | http requests, key=a.id
            """)
    void aFingerprintHasOnlyTheSettingsThatDetermineTheRecords(String settings, String expected) {
        Map<String, String> keys = new HashMap<>();
        for (String setting : settings.split(" ", -1)) {
            String[] parts = setting.split("=", 2);
            keys.put(parts[0], parts[1]);
        }

        String fingerprint =
                SourceTypes.of(new ConnectorProperties("source.in.", keys)).fingerprint();

        assertThat(fingerprint.strip()).isEqualTo(expected);
    }

    @Test
    void theModeOfDataFilesIsNoPartOfTheirFingerprint() {
        assertThat(DataFiles.mirror("in/*.csv").fingerprint())
                .isEqualTo(DataFiles.feed("in/*.csv").fingerprint());
    }

    @Test
    void aTableIsReviewedWithoutItsDatabase() throws Exception {
        Database database = Database.at("jdbc:unknown:shop");

        InputReview all =
                TestSource.of(JdbcTableSource.of(database, "t")).review(Map.of("=1", "digest", "#writer", "abcdef"));
        InputReview added =
                TestSource.of(JdbcSource.of(database, "t", "id")).review(Map.of("t", "id 7", "#writer", "abcdef"));

        assertThat(List.of(all, added)).allSatisfy(review -> {
            assertThat(review.kind()).isEqualTo(InputReview.Kind.KEYED_FEED);
            assertThat(review.edits()).isEmpty();
            assertThat(review.input()).isEqualTo("all rows of table t");
        });
        assertThat(all.offsets()).isEqualTo(Map.of("=1", "unknown", "#writer", "abcdef"));
        assertThat(added.offsets()).isEqualTo(Map.of("#writer", "abcdef"));
    }
}

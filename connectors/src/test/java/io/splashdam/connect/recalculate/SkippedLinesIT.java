package io.splashdam.connect.recalculate;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.file.DataFiles;
import io.splashdam.connect.format.CsvLines;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.pipeline.internal.task.TopicScan;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.log.LogClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Skips a line that a source rejects, and lets the source read its file again (docs/internals/design/errors.md). */
@Timeout(120)
class SkippedLinesIT extends ShopFixture {
    private static final Shop SHOP = Shop.FIRST;

    /** Without a feed as its table, the pipeline creates the topic again. With one, it rewrites the topic. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSkipSurvivesAnEditAndHasOneLetter(boolean hasFeedAsTable) throws Exception {
        input.addMany("march", 2);
        addShortLine("march");
        run(mirroring(hasFeedAsTable).set("skip", "march.csv line 4"));

        input.correct("march", 0, 7);
        addShortLine("march");
        run(mirroring(hasFeedAsTable));

        expectFresh(SHOP);
        assertThat(letters()).isEqualTo(1);
    }

    @Test
    void aFeedWithAnArchivedFileTakesANewSkipWhileItIsReadAgain() throws Exception {
        input.addMany("february", 2);
        input.addMany("march", 2);
        run(fed(SHOP));
        input.delete("february");
        input.correct("march", 0, 7);
        addShortLine("march");

        recalculate(fed(SHOP).set("skip", "march.csv line 4"), new RecalculateOptions().reread("orders"));

        expectFresh(SHOP);
        assertThat(letters()).isEqualTo(1);
    }

    private PipelineBuilder mirroring(boolean hasFeedAsTable) {
        Path shops = input.directory.resolve("shops.csv");
        return SHOP.pipeline(
                        input.directory,
                        (hasFeedAsTable ? DataFiles.feed(shops) : DataFiles.mirror(shops)).as(CsvLines.of("id")),
                        DataFiles.mirror(input.directory.resolve("orders")).as(CsvLines.of("shop")))
                .recalculateOnChange();
    }

    private void addShortLine(String file) throws IOException {
        Files.writeString(input.directory.resolve("orders/" + file + ".csv"), "o1,s1\n", APPEND);
    }

    private int letters() {
        LogClient log = Embedded.on(splashdam).unwrap(LogClient.class);
        var count = new AtomicInteger();
        List<Long> ends = List.of(log.endOffset(new TopicPartition("shop-dead-letters", 0)));
        new TopicScan(log, "shop-dead-letters")
                .read(any -> 0, ends, (partition, offset, row) -> count.incrementAndGet());
        return count.get();
    }
}

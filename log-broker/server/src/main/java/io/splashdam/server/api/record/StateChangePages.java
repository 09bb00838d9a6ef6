package io.splashdam.server.api.record;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.history.HistoryFiles;
import io.splashdam.broker.history.HistoryPage;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.supervision.RepeatLog;
import io.splashdam.server.wire.TaggedFields;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsResponseData;
import org.jspecify.annotations.Nullable;

/**
 * Serves the state-change log of a cluster's broker in a tagged field of DescribeLogDirs
 * (docs/internals/design/cluster.md).
 */
record StateChangePages(LogDirectory directory, Executor maintenance) {
    private static final RepeatLog log = RepeatLog.of(StateChangePages.class);

    /** Returns the response, or null if the request does not ask for the log. */
    @Nullable
    CompletionStage<DescribeLogDirsResponseData> respond(DescribeLogDirsRequestData request) {
        return TaggedFields.find(request, HistoryPage.TAG)
                .flatMap(HistoryPage::decode)
                .map(wanted -> CompletableFuture.supplyAsync(() -> read(wanted.number()), maintenance))
                .orElse(null);
    }

    private DescribeLogDirsResponseData read(long minNumber) {
        var response = new DescribeLogDirsResponseData();
        try {
            HistoryPage page = HistoryFiles.read(directory.disk(), minNumber);
            TaggedFields.add(response, HistoryPage.TAG, page.encode());
        } catch (IOException e) {
            log.error("Cannot read the directory {}", HistoryFiles.DIRECTORY, e);
            response.setErrorCode(ErrorCode.KAFKA_STORAGE_ERROR.code());
        }
        return response;
    }
}

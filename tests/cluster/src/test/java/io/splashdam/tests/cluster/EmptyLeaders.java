package io.splashdam.tests.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;

/** Answers followers like leaders whose partitions are all empty. Each connection has a thread. */
final class EmptyLeaders implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Set<String> fetchedAfterElection = ConcurrentHashMap.newKeySet();

    EmptyLeaders() throws IOException {
        threads.execute(this::serve);
    }

    int port() {
        return listener.getLocalPort();
    }

    /** Returns how many partitions have been fetched in a leader epoch after their first. */
    int fetchedAfterElection() {
        return fetchedAfterElection.size();
    }

    private void serve() {
        try (var connection = new NodeConnection(listener.accept())) {
            threads.execute(this::serve);
            while (true) {
                ByteBuffer frame = connection.read();
                RequestHeader header = RequestHeader.parse(frame);
                ApiMessage response = header.apiKey() == ApiKeys.API_VERSIONS
                        ? versions()
                        : fetch(new FetchRequestData(new ByteBufferAccessor(frame), header.apiVersion()));
                var responseHeader = header.toResponseHeader();
                connection.write(RequestUtils.serialize(
                        responseHeader.data(), responseHeader.headerVersion(), response, header.apiVersion()));
            }
        } catch (IOException | InterruptedException | RejectedExecutionException ended) {
            // The follower has disconnected, or the test is over.
        }
    }

    private static ApiMessage versions() {
        var response = new ApiVersionsResponseData();
        response.apiKeys().add(ApiVersionsResponse.toApiVersion(ApiKeys.FETCH));
        return response;
    }

    private ApiMessage fetch(FetchRequestData request) throws InterruptedException {
        var response = new FetchResponseData().setSessionId(1);
        for (var topic : request.topics()) {
            var fetched = new FetchResponseData.FetchableTopicResponse().setTopicId(topic.topicId());
            for (var partition : topic.partitions()) {
                fetched.partitions()
                        .add(FetchResponse.partitionResponse(partition.partition(), Errors.NONE)
                                .setHighWatermark(0)
                                .setLogStartOffset(0));
                if (partition.currentLeaderEpoch() > 0) {
                    fetchedAfterElection.add(topic.topicId() + "-" + partition.partition());
                }
            }
            response.responses().add(fetched);
        }
        // A leader holds a request while it has no records.
        Thread.sleep(request.maxWaitMs());
        return response;
    }

    @Override
    public void close() throws IOException {
        listener.close();
        threads.shutdownNow();
    }
}

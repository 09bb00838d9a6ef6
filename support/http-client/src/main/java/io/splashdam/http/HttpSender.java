package io.splashdam.http;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow.Subscription;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests with HTTP/1.1, and follows no redirects (docs/internals/design/connectors.md). Thread-safe; each
 * instance has a thread.
 */
public final class HttpSender {
    private final HttpClient client;

    /** Creates a sender with the given certificates, or with those of the JVM if {@code tls} is null. */
    public HttpSender(@Nullable SSLContext tls) {
        // By default, the JDK offers an upgrade to h2c. Some servers then drop the body or the connection.
        HttpClient.Builder builder = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1);
        this.client = (tls == null ? builder : builder.sslContext(tls)).build();
    }

    /** Sends a request. The timeout covers everything from connecting to the last byte of the response. */
    public <T> HttpResponse<T> send(HttpRequest.Builder request, Duration timeout, BodyHandler<T> body)
            throws IOException, InterruptedException {
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        try {
            return client.send(request.timeout(timeout).build(), head -> new TimedBody<>(body.apply(head), deadlineNs));
        } catch (IOException e) {
            boolean isCancelled = System.nanoTime() - deadlineNs >= 0 && !(e instanceof HttpTimeoutException);
            throw isCancelled ? new HttpTimeoutException("response timed out") : e;
        }
    }

    /** Fails a body at a deadline, and closes the connection. The JDK's own timeout ends with the headers. */
    private record TimedBody<T>(BodySubscriber<T> body, long deadlineNs) implements BodySubscriber<T> {
        @Override
        public CompletableFuture<T> getBody() {
            return body.getBody().toCompletableFuture();
        }

        @Override
        public void onSubscribe(Subscription subscription) {
            body.onSubscribe(subscription);
            var _ = getBody()
                    .orTimeout(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS)
                    .whenComplete((result, failure) -> {
                        if (failure != null) {
                            subscription.cancel();
                        }
                    });
        }

        @Override
        public void onNext(List<ByteBuffer> buffers) {
            body.onNext(buffers);
        }

        @Override
        public void onError(Throwable failure) {
            body.onError(failure);
        }

        @Override
        public void onComplete() {
            body.onComplete();
        }
    }
}

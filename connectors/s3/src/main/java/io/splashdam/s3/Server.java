package io.splashdam.s3;

import io.splashdam.broker.storage.Location;
import io.splashdam.broker.storage.UnavailableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Sends requests to the server that the settings of the AWS SDK name, and classifies their failures. Thread-safe. */
final class Server {
    /** Can change while the process runs, unlike the environment variables. */
    private static final List<String> ENDPOINT_PROPERTIES = List.of("aws.endpointUrlS3", "aws.endpointUrl");

    private static final Map<List<String>, Server> BY_ENDPOINT = new ConcurrentHashMap<>();
    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration SOCKET_TIMEOUT = Duration.ofSeconds(30);
    private static final Set<String> TEMPORARY_CODES =
            Set.of("RequestTimeout", "ExpiredToken", "InternalError", "SlowDown");
    private static final Set<String> REGION_CODES =
            Set.of("AuthorizationHeaderMalformed", "IllegalLocationConstraintException");

    final SmallObjects smallObjects = new SmallObjects();

    /** Has a thread for each block that is being fetched in advance. */
    final ExecutorService fetchers = Executors.newCachedThreadPool(task -> {
        Thread thread = new Thread(task, "s3-fetch");
        thread.setDaemon(true);
        return thread;
    });

    private final S3Client client;

    /** Reports that an object does not exist, or does not have the version that a request expects. */
    static final class Gone extends NoSuchFileException {
        private static final long serialVersionUID = 1L;

        Gone(Location object) {
            super(object.toString());
        }
    }

    private Server() {
        Region region = region();
        S3Client standard = builder(region).crossRegionAccessEnabled(true).build();
        if (standard.serviceClientConfiguration().endpointOverride().isEmpty()) {
            client = standard;
        } else {
            // Other servers rarely have a host name for each bucket.
            standard.close();
            client = builder(region).forcePathStyle(true).build();
        }
    }

    static Server current() {
        return BY_ENDPOINT.computeIfAbsent(
                ENDPOINT_PROPERTIES.stream()
                        .map(name -> System.getProperty(name, ""))
                        .toList(),
                any -> new Server());
    }

    private static Region region() {
        try {
            return new DefaultAwsRegionProviderChain().getRegion();
        } catch (SdkException noRegion) {
            // Amazon redirects to the region of the bucket, and most other servers accept any region.
            return Region.US_EAST_1;
        }
    }

    private static S3ClientBuilder builder(Region region) {
        return S3Client.builder()
                .region(region)
                .httpClientBuilder(UrlConnectionHttpClient.builder()
                        .connectionTimeout(CONNECTION_TIMEOUT)
                        .socketTimeout(SOCKET_TIMEOUT))
                // Many other servers do not know the checksums that the SDK adds by default.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false).expectContinueEnabled(false));
    }

    /**
     * Sends a request, which the SDK repeats a few times.
     *
     * @throws Gone if the object is missing, or a condition does not hold
     * @throws UnavailableException if a later call may succeed
     */
    static <T> T call(Location location, Function<S3Client, T> request) throws IOException {
        try {
            return request.apply(current().client);
        } catch (AwsServiceException e) {
            throw failureOf(location, e);
        } catch (SdkException | UncheckedIOException e) {
            throw failureWithoutResponse(location, e);
        }
    }

    private static IOException failureOf(Location location, AwsServiceException response) {
        String code = response.awsErrorDetails() == null
                ? ""
                : Objects.requireNonNullElse(response.awsErrorDetails().errorCode(), "");
        int status = response.statusCode();
        String answer = location + ": the server has answered with " + (status + " " + code).strip();
        if (code.equals("NoSuchBucket")) {
            return new IOException(
                    location + ": there is no such bucket; create it, or check its name and AWS_ENDPOINT_URL",
                    response);
        }
        if ((status == 404 && !code.equals("NoSuchUpload"))
                || status == 412
                || code.equals("ConditionalRequestConflict")) {
            return new Gone(location);
        }
        if ((status >= 500 && status != 501) || status == 429 || status == 408 || TEMPORARY_CODES.contains(code)) {
            return new UnavailableException(answer, response);
        }
        String message = messageOf(response);
        String remedy = "";
        if (status == 401 || status == 403) {
            remedy = "; check the credentials and their permissions for this bucket";
        } else if (message.isEmpty() || status < 400 || REGION_CODES.contains(code)) {
            remedy = "; check AWS_ENDPOINT_URL and AWS_REGION";
        }
        return new IOException(answer + (message.isEmpty() ? "" : ": " + message) + remedy, response);
    }

    /** Returns the first line of the server's own message. The response to a HEAD request has none. */
    private static String messageOf(AwsServiceException response) {
        AwsErrorDetails details = response.awsErrorDetails();
        return details == null || details.errorCode() == null || details.errorMessage() == null
                ? ""
                : details.errorMessage().lines().findFirst().orElse("");
    }

    private static IOException failureWithoutResponse(Location location, RuntimeException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof IOException) {
                return new UnavailableException(location + " is not available: " + cause, failure);
            }
        }
        String message = String.valueOf(failure.getMessage());
        if (message.startsWith("Unable to load credentials")) {
            // This is temporary if the service that provides the credentials of a machine has not responded.
            return new UnavailableException(
                    location
                            + ": no credentials were found; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or AWS_PROFILE, or give the machine a role",
                    failure);
        }
        return new IOException(location + ": " + message.lines().findFirst().orElse(""), failure);
    }
}

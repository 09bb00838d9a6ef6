package io.splashdam.pipeline.internal.pause;

import io.splashdam.pipeline.connector.RetriableFailure;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Recognizes the exceptions with which a function of the user says that another system is away. */
final class TemporaryFailures {
    /** The causes of an exception can have a cycle. */
    private static final int MAX_CAUSES = 32;

    /** Has names, because a small Java runtime may lack the modules of some of these classes. */
    private static final Set<String> CLASSES = Set.of(
            RetriableFailure.class.getName(),
            "java.net.SocketException",
            "java.net.SocketTimeoutException",
            "java.net.UnknownHostException",
            "java.net.http.HttpTimeoutException",
            "java.sql.SQLRecoverableException",
            "java.sql.SQLTransientException",
            "java.util.concurrent.TimeoutException",
            "org.apache.kafka.common.errors.RetriableException");

    private TemporaryFailures() {}

    /** Returns true if the exception or one of its causes has one of these classes. */
    static boolean includes(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .flatMap(cause -> Stream.<Class<?>>iterate(cause.getClass(), Objects::nonNull, Class::getSuperclass))
                .anyMatch(type -> CLASSES.contains(type.getName()));
    }
}

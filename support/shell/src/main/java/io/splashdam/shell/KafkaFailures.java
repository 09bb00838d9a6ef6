package io.splashdam.shell;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidGroupIdException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/** Converts exceptions of Kafka's clients to failures with an exit code and a readable message. */
public final class KafkaFailures {
    private KafkaFailures() {}

    /**
     * Waits for a result of Kafka's client and returns it.
     *
     * @param operation the operation, for the error message, such as "creating topic 'a'"
     * @param bootstrap the address of the broker, for the error message
     * @throws CommandFailure if the operation failed
     */
    public static <T> T await(KafkaFuture<T> future, String operation, String bootstrap) {
        try {
            return future.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.FAILED, "interrupted while " + operation, "");
        } catch (ExecutionException e) {
            throw of(e, operation, bootstrap);
        }
    }

    /** Waits for the future, and returns its exception, or null if it succeeds. */
    public static @Nullable Throwable failureOf(KafkaFuture<?> future) {
        try {
            future.toCompletionStage().toCompletableFuture().join();
            return null;
        } catch (CompletionException e) {
            return unwrap(e);
        }
    }

    /** Returns the failure for an exception. See {@link #await} for the parameters. */
    public static CommandFailure of(Throwable thrown, String operation, String bootstrap) {
        Throwable cause = unwrap(thrown);
        if (cause instanceof CommandFailure failure) {
            return failure;
        }
        ExitCode code = exitCode(cause);
        String what = operation + " at " + bootstrap + ": " + sentence(cause);
        String remedy = remedy(cause, code);
        return new CommandFailure(code, remedy.isEmpty() ? what : what.replaceFirst("\\.$", ""), remedy);
    }

    /** Returns the cause of an exception without the wrappers that futures add. */
    public static Throwable unwrap(Throwable thrown) {
        Throwable cause = thrown;
        while (cause.getCause() != null && isWrapper(cause)) {
            cause = cause.getCause();
        }
        return cause;
    }

    private static boolean isWrapper(Throwable thrown) {
        return thrown instanceof ExecutionException
                || thrown instanceof CompletionException
                || thrown.getClass() == KafkaException.class;
    }

    private static ExitCode exitCode(Throwable cause) {
        if (cause instanceof UnsupportedVersionException
                || cause instanceof AuthenticationException
                || cause instanceof AuthorizationException) {
            return ExitCode.FAILED;
        }
        if (cause instanceof UnknownTopicOrPartitionException
                || cause instanceof UnknownTopicIdException
                || cause instanceof UnknownMemberIdException
                || cause instanceof GroupIdNotFoundException) {
            return ExitCode.NOT_FOUND;
        }
        if (cause instanceof TopicExistsException || cause instanceof GroupNotEmptyException) {
            return ExitCode.CONFLICT;
        }
        if (cause instanceof InvalidTopicException
                || cause instanceof InvalidPartitionsException
                || cause instanceof InvalidReplicationFactorException
                || cause instanceof InvalidConfigurationException
                || cause instanceof InvalidGroupIdException
                || cause instanceof ConfigException) {
            return ExitCode.USAGE;
        }
        if (cause instanceof org.apache.kafka.common.errors.TimeoutException
                || cause instanceof TimeoutException
                || cause instanceof DisconnectException
                || cause instanceof NotControllerException) {
            return ExitCode.UNREACHABLE;
        }
        return ExitCode.FAILED;
    }

    private static String sentence(Throwable cause) {
        // Kafka's message is always "SSL handshake failed".
        if (cause instanceof SslAuthenticationException && cause.getCause() != null) {
            return "the TLS handshake failed (" + sentence(cause.getCause()) + ")";
        }
        String message = cause.getMessage();
        return message == null || message.isBlank() ? cause.getClass().getSimpleName() : message.strip();
    }

    private static String remedy(Throwable cause, ExitCode code) {
        if (cause instanceof UnsupportedVersionException) {
            return "this broker does not support a request that the command needs";
        }
        if (cause instanceof SslAuthenticationException) {
            return "the client must trust the broker's ca.pem and use a host name of its certificate;"
                    + " `splashdam secure --renew --host NAME` adds one";
        }
        if (cause instanceof AuthenticationException) {
            return "check the credentials given with --command-config";
        }
        if (cause instanceof AuthorizationException) {
            return "allow it with `splashdam acls`, or select another user with --command-config";
        }
        if (cause instanceof GroupNotEmptyException) {
            return "stop the group's members first";
        }
        return code == ExitCode.UNREACHABLE ? "is the broker up, and reachable from here?" : "";
    }
}

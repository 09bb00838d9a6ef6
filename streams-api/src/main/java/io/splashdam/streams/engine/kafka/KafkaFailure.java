package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.engine.log.CommitFailure;
import io.splashdam.streams.engine.log.LogAccessFailure;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.apache.kafka.common.errors.IllegalGenerationException;
import org.apache.kafka.common.errors.InvalidPidMappingException;
import org.apache.kafka.common.errors.InvalidProducerEpochException;
import org.apache.kafka.common.errors.InvalidTxnStateException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TransactionAbortableException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.errors.UnknownProducerIdException;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Converts exceptions of the official clients into those of the runtime. */
final class KafkaFailure {
    private KafkaFailure() {}

    /**
     * Returns the exception for a failed request.
     *
     * @param what describes the request
     */
    static LogAccessFailure of(ClientSettings settings, String what, Throwable cause) {
        if (cause instanceof TimeoutException) {
            return timeout(settings, what, cause);
        }
        if (cause instanceof FencedInstanceIdException) {
            return fencedMember(cause);
        }
        return new LogAccessFailure(
                "Kafka at " + settings.bootstrap() + ": " + what + " failed: " + text(cause), cause);
    }

    /** Returns the exception for a cluster that does not respond. */
    static LogAccessFailure timeout(ClientSettings settings, String what, @Nullable Throwable cause) {
        return LogAccessFailure.timeout(
                "Kafka at " + settings.bootstrap() + " has not answered within " + settings.timeoutMs() / 1000
                        + " s (" + what + "). Check that it is running and reachable. To wait longer, increase "
                        + ClientSettings.TIMEOUT,
                cause);
    }

    /** Returns the exception for a failed write. It is a {@link CommitFailure} if a restart of the tasks can help. */
    static RuntimeException ofWrite(ClientSettings settings, String transactionalId, Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof ProducerFencedException
                    || cause instanceof InvalidProducerEpochException
                    || cause instanceof FencedInstanceIdException) {
                return LogAccessFailure.otherInstance(
                        "Another instance has taken over transactional.id " + transactionalId
                                + ". With exchange=local an application can have only one instance:"
                                + " stop the other, or give this one another application.id",
                        failure);
            }
            if (cause instanceof RetriableException
                    || cause instanceof RebalanceInProgressException
                    || cause instanceof OutOfOrderSequenceException
                    || cause instanceof UnknownProducerIdException
                    || isExpiredId(cause)
                    || cause instanceof TransactionAbortableException) {
                return new CommitFailure(
                        "Kafka at " + settings.bootstrap() + " rejected a commit: " + text(cause), failure);
            }
        }
        return of(settings, "writing", failure);
    }

    static boolean isTooLarge(@Nullable Throwable failure) {
        return failure instanceof RecordTooLargeException || (failure != null && isTooLarge(failure.getCause()));
    }

    /** A transactional id expires after a quiet week. In the response to offsets, the producer passes on only the error's text. */
    private static boolean isExpiredId(Throwable cause) {
        return cause instanceof InvalidPidMappingException
                || text(cause).endsWith(Errors.INVALID_PRODUCER_ID_MAPPING.message());
    }

    /**
     * Returns the exception for a failed write of a group member. A fenced member can join again and process the
     * uncommitted records of the tasks that it still owns.
     */
    static RuntimeException ofMember(ClientSettings settings, String transactionalId, Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (isFenced(cause)
                    || cause instanceof CommitFailedException
                    || cause instanceof IllegalGenerationException
                    || cause instanceof UnknownMemberIdException) {
                return new CommitFailure(
                        "Kafka at " + settings.bootstrap() + " rejected a commit of " + transactionalId
                                + ", which has been fenced: " + text(cause),
                        failure);
            }
            if (cause instanceof FencedInstanceIdException) {
                return fencedMember(failure);
            }
        }
        return ofWrite(settings, transactionalId, failure);
    }

    /** Returns true if the coordinator has aborted the transaction, after its timeout or for another producer. */
    static boolean isFenced(@Nullable Throwable failure) {
        return failure instanceof ProducerFencedException
                || failure instanceof InvalidProducerEpochException
                || failure instanceof InvalidTxnStateException
                || (failure != null && isFenced(failure.getCause()));
    }

    /** Returns the exception for a transaction whose offsets the producer would send with an outdated topic id. */
    static CommitFailure createdAgain(String topic) {
        return new CommitFailure("topic " + topic + " has been deleted and created again", null);
    }

    /** Returns the exception for a member that cannot join, because its group has got another version since the start. */
    static LogAccessFailure otherVersion(String applicationId, Throwable cause) {
        return LogAccessFailure.otherInstance(
                "Another version of application " + applicationId
                        + " has taken over. If this instance is started again, it waits until that version has stopped",
                cause);
    }

    private static LogAccessFailure fencedMember(Throwable cause) {
        return LogAccessFailure.fencedMember(
                "Another instance has joined the group with the same group.instance.id. Unless it is set, this id is"
                        + " stored in the state directory: use a different state.dir or id for each instance",
                cause);
    }

    private static String text(Throwable cause) {
        return cause.getMessage() == null ? cause.getClass().getSimpleName() : cause.getMessage();
    }
}

package io.splashdam.server.api.record;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ApplicationsTopic;
import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.PartitionImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.coordinator.routing.TransactionVerifier;
import io.splashdam.broker.metrics.ProducerTraffic;
import io.splashdam.broker.partition.Partition;
import io.splashdam.broker.record.BatchCheck;
import io.splashdam.broker.record.BatchCheckResult;
import io.splashdam.broker.record.BatchRules;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.Compression;
import io.splashdam.broker.record.CompressionConversion;
import io.splashdam.broker.ring.PartitionBatches;
import io.splashdam.broker.ring.Ring;
import io.splashdam.broker.supervision.LargeAllocations;
import io.splashdam.server.api.request.AdvertisedListener;
import io.splashdam.server.api.request.ClientSession;
import io.splashdam.server.api.request.PartitionLookup;
import io.splashdam.server.api.request.Refusals;
import io.splashdam.server.api.request.RequestContext;
import io.splashdam.server.api.request.RequestTimer;
import io.splashdam.server.net.Connection;
import io.splashdam.server.net.Frame;
import io.splashdam.server.net.PendingResponse;
import io.splashdam.server.wire.DecodedRequest;
import io.splashdam.server.wire.NodeEndpoint;
import io.splashdam.server.wire.ProduceRequest;
import io.splashdam.server.wire.ProduceResponse;
import io.splashdam.server.wire.ProduceResponse.RecordError;
import java.nio.ByteBuffer;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Produce (key 0), versions 3 to 13: appends record batches to partitions.
 *
 * <p>Version 3 requires record format 2. Version 5 returns the log start offset. Version 7 supports zstd. Version 8
 * returns an error message and the records that caused the error (KIP-467). Version 9 is flexible. Version 10 returns
 * the current leader (KIP-951). From version 12, Produce requests add partitions to the producer's transaction
 * (KIP-890). Version 13 uses topic ids instead of names (KIP-516).
 *
 * <p>The timeout limits the wait for the in-sync replicas.
 *
 * <p>This class validates requests. {@link ProduceInFlight} then passes them to the ring.
 *
 * <p>Requires WRITE on each topic, and on the transactional id if there is one. {@link AnnouncementCheck} has further
 * rules for one topic.
 */
public final class Produce {
    private static final int FIRST_WITH_ZSTD = 7;
    private static final short ALL = -1;
    private static final short NONE = 0;
    private static final short LEADER = 1;

    /** Only the first partitions of a request report each invalid record, because that multiplies the response. */
    private static final int ROWS_WITH_RECORD_ERRORS = 100;

    private final PartitionLookup lookup;
    private final AdvertisedListener listener;
    private final Ring ring;
    private final TransactionVerifier verifier;
    private final InstantSource clock;
    private final TopicRules rules;
    private final ProducerTraffic traffic;

    /** Buffers for validation and conversion. Each event loop has its own. */
    private final ThreadLocal<ThreadBuffers> threadBuffers = ThreadLocal.withInitial(ThreadBuffers::new);

    private static final class ThreadBuffers {
        private final BatchCheck check = new BatchCheck(LargeAllocations::beforeGrowth);

        private final CompressionConversion conversion = new CompressionConversion(TopicRules.MAX_HEAP_BYTES);
    }

    public Produce(PartitionLookup lookup, AdvertisedListener listener, Broker broker) {
        this.lookup = lookup;
        this.listener = listener;
        this.ring = broker.ring();
        this.verifier = broker.verifier();
        this.clock = broker.clock();
        this.rules = new TopicRules(broker.dynamicConfig());
        this.traffic = broker.producerTraffic();
    }

    /** Validates a request and appends its batches. Takes ownership of {@code frame}, which contains the records. */
    public void handle(
            ClientSession session,
            PendingResponse pendingResponse,
            Frame frame,
            DecodedRequest.Produce decoded,
            RequestContext requestContext,
            RequestTimer.TimedRequest timedRequest) {
        Connection connection = pendingResponse.connection();
        ProduceRequest request = decoded.request();
        ProduceResponse response = new ProduceResponse(request);
        int throttleMs = requestContext.throttle().throttleMs();
        var validation = new Validation(request, response, requestContext, pendingResponse);
        // A small request can contain gigabytes after decompression.
        connection.turns().repeat(validation::checkNextRow, isComplete -> {
            if (!isComplete) {
                frame.release();
                return;
            }
            count(requestContext, validation.rows);
            var inFlight = new ProduceInFlight(
                    connection,
                    pendingResponse,
                    frame,
                    decoded,
                    response,
                    validation.rows,
                    validation.transaction,
                    ring,
                    timedRequest);
            session.unanswered().add(pendingResponse, () -> inFlight.abandonIfHandedOver(lookup.partitions()));
            inFlight.start(throttleMs, requestContext.permissions().owner(), session.sender());
        });
    }

    private void count(RequestContext client, @Nullable PartitionBatches[] rows) {
        BatchView view = new BatchView();
        for (PartitionBatches row : rows) {
            if (row != null) {
                view.wrap(row.batches(), row.batches().position());
                traffic.onReceived(
                        client.permissions().owner(),
                        client.clientId(),
                        row.partition().topic(),
                        view.count());
            }
        }
    }

    private @Nullable ProducedTransaction transactionOf(
            ProduceRequest request, @Nullable PartitionBatches[] rows, ProduceResponse response) {
        String id = request.transactionalId();
        ProducedTransaction transaction =
                id == null ? null : ProducedTransaction.of(verifier, id, request.version(), rows);
        if (transaction != null) {
            for (int row = 0; row < rows.length; row++) {
                PartitionBatches append = rows[row];
                if (append != null && transaction.isOfOtherProducer(append)) {
                    response.fail(
                            row,
                            ErrorCode.INVALID_PRODUCER_ID_MAPPING,
                            "All batches of a transactional request must have the same producer id and epoch.");
                    rows[row] = null;
                }
            }
        }
        return transaction;
    }

    /** Validates the partitions of a request one after the other. The errors are put into the response. */
    private final class Validation {
        private final ProduceRequest request;
        private final ProduceResponse response;
        private final RequestContext client;
        private final PendingResponse pending;
        private final long nowMs = clock.millis();
        private final boolean isAllowed;

        /** The batches to append, with null for each partition that was rejected. */
        private final @Nullable PartitionBatches[] rows;

        private @Nullable ProducedTransaction transaction;
        private int nextRow;

        Validation(ProduceRequest request, ProduceResponse response, RequestContext client, PendingResponse pending) {
            this.request = request;
            this.response = response;
            this.client = client;
            this.pending = pending;
            String id = request.transactionalId();
            isAllowed = id == null || client.permissions().authorizeTransaction(AclOperation.WRITE, id);
            rows = new PartitionBatches[request.partitions().size()];
        }

        /** Returns whether further rows remain. */
        boolean checkNextRow() {
            if (nextRow < rows.length) {
                int row = nextRow;
                if (isAllowed) {
                    rows[row] = held(row, check(request, row, response, client, nowMs));
                } else {
                    response.fail(row, ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED, null);
                }
                nextRow++;
            }
            if (nextRow == rows.length) {
                transaction = transactionOf(request, rows, response);
            }
            return nextRow < rows.length;
        }

        /** Counts batches that were converted to another compression type, and so are no longer part of the frame. */
        private @Nullable PartitionBatches held(int row, @Nullable PartitionBatches valid) {
            if (valid == null
                    || valid.batches().isDirect()
                    || pending.tryHold(valid.batches().capacity())) {
                return valid;
            }
            response.fail(row, ErrorCode.REQUEST_TIMED_OUT, "Too many converted batches of this client are waiting.");
            if (new BatchView()
                    .wrap(valid.batches(), valid.batches().position())
                    .hasProducerId()) {
                // A partition accepts any sequence from a producer it does not know, so the next batch could overtake.
                pending.connection().drain();
            }
            return null;
        }
    }

    private @Nullable PartitionBatches check(
            ProduceRequest request, int row, ProduceResponse response, RequestContext client, long nowMs) {
        ProduceRequest.ProducePartition wanted = request.partitions().get(row);
        TopicImage topic = lookup.topic(wanted.topic());
        ErrorCode refusal = Refusals.ofTopic(
                client.permissions(), AclOperation.WRITE, wanted.topic().name(), topic);
        if (!refusal.isNone()) {
            response.fail(row, refusal, null);
            return null;
        }
        Partition partition = lookup.partition(topic, wanted.partition());
        if (topic == null || partition == null) {
            refuseMissing(wanted, row, response);
            return null;
        }
        partition.trafficListener().onProduceRequest();
        if (request.acks() != ALL && request.acks() != NONE && request.acks() != LEADER) {
            response.fail(
                    row,
                    ErrorCode.INVALID_REQUIRED_ACKS,
                    "acks=" + request.acks() + " is invalid; it must be -1, 0 or 1.");
            return null;
        }
        if (topic.isInternal() && !isFromRegistry(topic, client)) {
            response.fail(
                    row,
                    ErrorCode.INVALID_TOPIC_EXCEPTION,
                    "Clients cannot write to the internal topic " + topic.name() + ".");
            return null;
        }
        ByteBuffer valid = validRecords(rules.of(topic), request, row, response, nowMs);
        if (valid != null && topic.name().equals(ApplicationsTopic.NAME)) {
            var denial = new AnnouncementCheck(client.permissions()).check(wanted.partition(), valid);
            if (denial != null) {
                response.fail(row, denial.error(), denial.message());
                valid = null;
            }
        }
        if (valid == null) {
            partition.trafficListener().onProduceFailed();
            return null;
        }
        return new PartitionBatches(partition, valid);
    }

    /** The client id keeps administrators, and all clients of a cluster without ACLs, from writing by mistake. */
    private boolean isFromRegistry(TopicImage topic, RequestContext client) {
        return topic.name().equals(ClusterImage.SCHEMAS_TOPIC)
                && lookup.controlPlane() != null
                && String.valueOf(client.clientId()).matches("broker-\\d+")
                && client.permissions().allowsCluster(AclOperation.CLUSTER_ACTION);
    }

    /** Names the leader if there is another one, so that the producer retries there without a delay (KIP-951). */
    private void refuseMissing(ProduceRequest.ProducePartition wanted, int row, ProduceResponse response) {
        ErrorCode error = lookup.errorOfMissing(wanted.topic(), wanted.partition());
        PartitionImage state = lookup.stateOf(wanted.topic(), wanted.partition());
        NodeEndpoint leader = state == null ? null : listener.endpointOf(state.leader());
        if (error == ErrorCode.NOT_LEADER_OR_FOLLOWER
                && state != null
                && leader != null
                && !lookup.partitions().hasHandedOver()) {
            response.failWithLeader(row, error, state.leader(), state.leaderEpoch());
            response.endpoints(List.of(leader));
        } else {
            response.fail(row, error, null);
        }
    }

    /** Validates the records and converts them to the topic's compression type. Returns null if they were rejected. */
    private @Nullable ByteBuffer validRecords(
            TopicRules.Rules rules, ProduceRequest request, int row, ProduceResponse response, long nowMs) {
        ByteBuffer records = request.partitions().get(row).records();
        if (records == null) {
            response.fail(row, ErrorCode.INVALID_RECORD, "There are no records.");
            return null;
        }
        BatchRules allowed = rules.batches()
                .forRequest(request.version() >= FIRST_WITH_ZSTD, request.transactionalId() != null, false);
        ThreadBuffers own = threadBuffers.get();
        BatchCheckResult checkResult = own.check.check(records, allowed, nowMs);
        if (checkResult instanceof BatchCheckResult.Rejected rejected) {
            List<RecordError> errors = row < ROWS_WITH_RECORD_ERRORS ? toWire(rejected.recordErrors()) : List.of();
            response.fail(row, rejected.error(), rejected.message(), errors);
            return null;
        }
        Compression codec = rules.codec();
        if (codec == null) {
            return records;
        }
        if (records.remaining() > TopicRules.MAX_HEAP_BYTES) {
            response.fail(
                    row,
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "The batch is too large for its conversion to " + codec + "; set compression.type=producer.");
            return null;
        }
        LargeAllocations.beforeGrowth(records.remaining());
        ByteBuffer converted = own.conversion.convert(records, codec);
        // A Produce request contains one batch for each partition.
        if (converted.remaining() > allowed.maxMessageBytes()) {
            response.fail(
                    row,
                    ErrorCode.MESSAGE_TOO_LARGE,
                    "The batch has " + converted.remaining() + " bytes after its conversion to " + codec
                            + ", more than max.message.bytes=" + allowed.maxMessageBytes() + ".");
            return null;
        }
        return converted;
    }

    private static List<RecordError> toWire(List<BatchCheckResult.RecordError> errors) {
        List<RecordError> records = new ArrayList<>(errors.size());
        for (BatchCheckResult.RecordError error : errors) {
            records.add(new RecordError(error.index(), error.message()));
        }
        return records;
    }
}

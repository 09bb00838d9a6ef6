package io.splashdam.streams.engine.plan;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.splashdam.streams.engine.operator.OperatorFactory;
import io.splashdam.streams.engine.operator.window.IdHeader;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.values.IdClasses;
import io.splashdam.streams.engine.values.IdDigest;
import java.nio.ByteBuffer;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * Lets a {@code deduplicate} encode its ids as its store has them. One form cannot be calculated from another, so the layout records the
 * form, which lasts until a recalculation or a reset. A store without an entry has digests in which 1.0 and 1.00 differ.
 */
public final class IdForms {
    /** Begins the entry of a store in the layout. */
    public static final String ENTRY = "ids.";

    /** The store has the JSON of its ids. Only a migration records that. */
    public static final String JSON = "json";

    /** The store has digests in which equal decimals are one id. */
    private static final String NORMALIZED = "normalized";

    private IdForms() {}

    static void apply(Draft draft) {
        for (String store : draft.topology().storeNames()) {
            String stored = draft.topology().storedName(store);
            String step = store.replaceFirst("-store$", "");
            boolean isNew = !draft.catalog().stores().contains(stored)
                    && draft.layout().get(ENTRY + stored).isEmpty();
            if (isNew && draft.mayRewrite() && draft.topology().isRepartition(step + "-by-id-repartition")) {
                draft.record(ENTRY + stored, NORMALIZED);
            }
            switch (draft.layout().get(ENTRY + stored)) {
                case JSON -> encodeWith(ids -> ids.encodingWith(IdForms::encode, false), step, draft);
                case NORMALIZED -> encodeWith(ids -> ids.encodingWith(IdDigest::normalizedBytesOf, true), step, draft);
                default -> {}
            }
        }
    }

    private static void encodeWith(UnaryOperator<IdHeader> encoding, String step, Draft draft) {
        draft.edit(builder -> {
            if (builder.graph().nodes().get(step + "-id") instanceof ProcessorNode node) {
                builder.edit().replace(withEncoding(node, encoding));
            }
        });
    }

    private static ProcessorNode withEncoding(ProcessorNode node, UnaryOperator<IdHeader> encoding) {
        OperatorFactory digests = (OperatorFactory) node.operator();
        OperatorFactory other = context -> encoding.apply((IdHeader) digests.create(context));
        return new ProcessorNode(node.name(), node.parents(), other.as(digests.kind()), node.stores());
    }

    /** A tag with the classes precedes the JSON. It is not hashed, so the JSON alone selects the task. */
    private static byte[] encode(IdDigest digest, Object id) {
        // Avro has its own class for strings.
        byte[] json = digest.json().apply(id instanceof CharSequence ? id.toString() : id);
        UUID classes = IdClasses.of(id, digest.names());
        if (classes == null) {
            return json;
        }
        byte[] tag = (PartitionHash.KEY_TAG + classes + ":").getBytes(ISO_8859_1);
        return ByteBuffer.allocate(tag.length + json.length).put(tag).put(json).array();
    }
}

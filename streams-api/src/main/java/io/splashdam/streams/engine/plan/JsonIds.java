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

/**
 * Lets a {@code deduplicate} identify records by the JSON of their ids, if the layout says that its store has such ids. Only a
 * migration records that, because a digest cannot be calculated from JSON. It lasts until a recalculation or a reset.
 */
public final class JsonIds {
    /** Begins the entry of a store in the layout. */
    public static final String ENTRY = "ids.";

    /** The value of that entry. */
    public static final String JSON = "json";

    private JsonIds() {}

    static void apply(Draft draft) {
        for (String store : draft.topology().storeNames()) {
            if (draft.layout().get(ENTRY + draft.topology().storedName(store)).equals(JSON)) {
                String name = store.replaceFirst("-store$", "-id");
                draft.edit(builder -> {
                    if (builder.graph().nodes().get(name) instanceof ProcessorNode node) {
                        builder.edit().replace(withJsonIds(node));
                    }
                });
            }
        }
    }

    private static ProcessorNode withJsonIds(ProcessorNode node) {
        OperatorFactory digests = (OperatorFactory) node.operator();
        OperatorFactory json = context -> ((IdHeader) digests.create(context)).encodingWith(JsonIds::encode);
        return new ProcessorNode(node.name(), node.parents(), json.as(digests.kind()), node.stores());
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

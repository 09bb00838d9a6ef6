package io.splashdam.kraft.storage;

import org.apache.kafka.common.Uuid;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.jspecify.annotations.Nullable;

/**
 * Describes the last rebuild of a quorum from a single node. Every node that joins the quorum copies it.
 *
 * @param id the voter id that the rebuild has given to that node
 * @param epoch the first epoch of the rebuilt quorum
 * @param source the end of the metadata from which the quorum was rebuilt
 */
public record Rebuild(Uuid id, int epoch, OffsetAndEpoch source) {
    /** A rebuild adds this to epochs and offsets, so that they exceed all that the former quorum has used. */
    public static final int GAP = 1_000_000;

    /** Returns whether there was a rebuild between two epochs of the quorum. */
    public static boolean isBetween(int earlierEpoch, int laterEpoch) {
        return laterEpoch - earlierEpoch > GAP / 2;
    }

    /** Returns the rebuild in the fields, or null if there is none. */
    public static @Nullable Rebuild of(Fields fields) {
        String id = fields.optional("rebuild.id");
        return id == null
                ? null
                : new Rebuild(Uuid.fromString(id), fields.int32("rebuild.epoch"), fields.position("rebuild.source"));
    }

    /** Adds this rebuild to the fields, and returns them. */
    public Fields addTo(Fields fields) {
        return fields.with("rebuild.id", id).with("rebuild.epoch", epoch).withPosition("rebuild.source", source);
    }

    /** Returns whether a node with another rebuild, or with none, must not continue beside the quorum of this one. */
    public boolean replaces(@Nullable Rebuild other) {
        return other == null || (!id.equals(other.id) && !isBetween(epoch, other.epoch));
    }
}

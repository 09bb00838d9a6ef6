package io.splashdam.connect.http;

import io.splashdam.connect.internal.http.sink.BulkOperations;

/**
 * Describes the index and the documents that the sink writes through the bulk API of Elasticsearch and OpenSearch.
 * Pure.
 *
 * @param index {@code index}: name of the index, alias or data stream
 * @param isKeyIgnored {@code key.ignore}: true writes a document for each record, false writes one document for all
 *     records with the same key
 * @param nullValues {@code behavior.on.null.values}
 * @param isDataStream {@code data.stream}: documents are only added, each with the field {@code @timestamp}
 */
public record BulkIndex(String index, boolean isKeyIgnored, NullValues nullValues, boolean isDataStream) {
    /** Specifies how records without a value are handled. */
    public enum NullValues {
        /** Deletes the document with the record's key. */
        DELETE,

        /** Skips the record. */
        IGNORE,

        /** Rejects the record, which {@code errors.tolerance} then handles. */
        FAIL
    }

    /** Validates the settings. */
    public BulkIndex {
        if (index.isEmpty()) {
            throw new IllegalArgumentException("index: expected the name of the index with format=bulk");
        }
        if (isDataStream && nullValues == NullValues.DELETE) {
            throw new IllegalArgumentException("behavior.on.null.values=delete: expected ignore or fail with"
                    + " data.stream=true, since data streams are append-only");
        }
    }

    /** Returns the defaults for an index whose document ids are the records' keys. */
    public static BulkIndex of(String index) {
        return new BulkIndex(index, false, NullValues.DELETE, false);
    }

    BulkOperations operations() {
        BulkOperations.NullValues onNull = switch (nullValues) {
            case DELETE -> BulkOperations.NullValues.DELETE;
            case IGNORE -> BulkOperations.NullValues.IGNORE;
            case FAIL -> BulkOperations.NullValues.FAIL;
        };
        return new BulkOperations(index, isKeyIgnored, onNull, isDataStream);
    }
}

package io.splashdam.connect.internal.http.sink;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Parses the response to a bulk request, which contains a result for each operation. Pure. */
final class BulkResponse {
    /** Errors with status 400 whose cause is the index and not the document. */
    private static final Set<String> INDEX_ERRORS = Set.of("invalid_index_name_exception", "index_closed_exception");

    /** These errors have status 400 too. Their types differ between versions, and are also those of bad documents. */
    private static final Pattern OF_INDEX = Pattern.compile(
            "allowed in data streams|^no write index is defined|^pipeline with id \\[.*] does not exist");

    private static final Pattern SHARD_LIMIT = Pattern.compile("^Validation Failed: .*this action would add .* shards");

    private static final long BASE_BYTES = 1 << 20;
    private static final long ITEM_BYTES = 2 << 10;

    private BulkResponse() {}

    /** Returns a size that no response to a request exceeds. An error may quote its document twice. */
    static int maxBytes(int operations, int requestBytes) {
        return (int) Math.min(1 << 30, BASE_BYTES + ITEM_BYTES * operations + 2L * requestBytes);
    }

    /** The result of one operation. */
    enum Outcome {
        WRITTEN,

        /** The index can never accept this document. */
        REJECTED,

        /** The server is overloaded, or a part of it is not available. The same operation may succeed later. */
        TRY_LATER,

        /** The index would reject every document, because of its configuration or missing permissions. */
        INDEX_ERROR
    }

    /**
     * The result of one operation.
     *
     * @param reason one line; empty if the document was written
     */
    record Item(Outcome outcome, String reason) {}

    /**
     * Returns one item for each operation, or null if the response is not that of a bulk request, for example a login
     * page, the error page of a proxy, or an incomplete response.
     *
     * @param operations the operations of the request, in order: {@code index}, {@code create} or {@code delete}
     */
    static @Nullable List<Item> read(List<String> operations, byte[] response) {
        JsonNode items = JsonTrees.parse(response).path("items");
        if (!items.isArray() || items.size() != operations.size()) {
            return null;
        }
        List<Item> read = new ArrayList<>();
        for (int i = 0; i < operations.size(); i++) {
            JsonNode item = items.get(i).path(operations.get(i));
            if (!item.path("status").isInt()) {
                return null;
            }
            read.add(item(operations.get(i), item));
        }
        return read;
    }

    private static Item item(String operation, JsonNode item) {
        int status = item.path("status").asInt(0);
        JsonNode error = item.path("error");
        boolean isOfIndex = INDEX_ERRORS.contains(error.path("type").asString(""))
                || OF_INDEX.matcher(error.path("reason").asString("")).find();
        boolean lacksShards =
                SHARD_LIMIT.matcher(error.path("reason").asString("")).find();
        Outcome outcome = isOfIndex
                ? Outcome.INDEX_ERROR
                : lacksShards
                        ? Outcome.TRY_LATER
                        : outcome(operation, status, error.path("type").asString(""));
        String reason = outcome == Outcome.WRITTEN
                ? ""
                : status + " " + error.path("type").asString("") + ": "
                        + error.path("reason").asString("");
        return new Item(outcome, Text.firstLine(reason));
    }

    private static Outcome outcome(String operation, int status, String error) {
        if (status >= 200 && status < 300) {
            return Outcome.WRITTEN;
        }
        if (status == 404 && operation.equals("delete") || status == 409 && operation.equals("create")) {
            // The document to delete does not exist, or an earlier attempt has created the document.
            return Outcome.WRITTEN;
        }
        if (status == 409 || status == 429 || status >= 500 || error.equals("cluster_block_exception")) {
            return Outcome.TRY_LATER;
        }
        return status == 400 || status == 413 ? Outcome.REJECTED : Outcome.INDEX_ERROR;
    }
}

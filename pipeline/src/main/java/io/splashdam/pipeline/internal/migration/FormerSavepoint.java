package io.splashdam.pipeline.internal.migration;

import io.splashdam.streams.engine.log.CompactedTopic;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Converts the manifest of a savepoint of format 1 or 2 while it is read. One of format 3 only lacks the ends of the dead letters. The savepoint itself never changes. */
public final class FormerSavepoint {
    private FormerSavepoint() {}

    /** Returns the JSON of a manifest in the present format. */
    public static String manifest(String version, String json) {
        if (!version.equals("1") && !version.equals("2")) {
            return json;
        }
        ObjectNode manifest = Json.parse(json);
        var _ = manifest.withObjectProperty("letters");
        if (version.equals("2")) {
            return manifest.toString();
        }
        manifest.withObjectProperty("provenance")
                .forEachEntry((key, part) -> FormerProvenance.convert(key, (ObjectNode) part));
        for (JsonNode output : manifest.path("outputs")) {
            var _ = output.withArrayProperty("returns");
        }
        for (JsonNode application : manifest.path("applications")) {
            // The start after a rollback migrates the restored stores.
            if (application.path("definitions") instanceof ObjectNode definitions && !definitions.isEmpty()) {
                definitions.put(CompactedTopic.EARLIER_FORMAT, "true");
            }
        }
        return manifest.toString();
    }
}

package io.splashdam.registry;

import io.splashdam.schemas.format.SchemaType;
import java.util.List;

/**
 * Holds a schema that a request registers, looks up or checks.
 *
 * @param id 0 if the registry chooses it
 * @param version 0 if the registry chooses it
 * @param normalize true if the request asks for it; the settings can ask for it too
 */
record Submission(
        String subject,
        SchemaType type,
        String text,
        List<Schema.Reference> references,
        int id,
        int version,
        boolean normalize) {}

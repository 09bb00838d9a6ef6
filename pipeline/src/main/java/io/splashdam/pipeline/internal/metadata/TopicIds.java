package io.splashdam.pipeline.internal.metadata;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Replaces the ids of topics in stored texts with those of their copies in another log. Used by one thread. */
public final class TopicIds {
    private static final Pattern ID = Pattern.compile("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");

    private final Map<String, String> byOriginal = new HashMap<>();

    public void put(String originalId, String idOfCopy) {
        byOriginal.put(originalId, idOfCopy);
    }

    /** Returns a text in which each known id has been replaced. */
    public String replaceIn(String text) {
        return ID.matcher(text).replaceAll(id -> byOriginal.getOrDefault(id.group(), id.group()));
    }
}

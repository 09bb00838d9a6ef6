package io.splashdam.streams.engine.serde;

import tools.jackson.databind.ObjectMapper;

/** Describes what a JSON serde writes, so that a sink can derive its columns. Thread-safe. */
public record JsonClass(Class<?> type, ObjectMapper mapper) {}

package io.splashdam.streams.engine.matcher;

import io.splashdam.streams.pattern.Match;

/** Holds a match, or a partial match whose time has run out. */
public record Finding(Match<Object> match, boolean isComplete) {}

package io.splashdam.console.watch;

/** Describes an event. The text continues the name of the subject, as in "was created". */
public record Change(long timeMs, Subject subject, String text) {}

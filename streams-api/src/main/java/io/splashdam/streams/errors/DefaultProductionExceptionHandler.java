package io.splashdam.streams.errors;

/** Stops the application if a record cannot be written. This is the default. Thread-safe. */
public class DefaultProductionExceptionHandler implements ProductionExceptionHandler {}

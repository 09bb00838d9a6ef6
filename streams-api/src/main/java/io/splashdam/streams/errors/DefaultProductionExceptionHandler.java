package io.splashdam.streams.errors;

/** The default: what cannot be written stops the application. */
public final class DefaultProductionExceptionHandler implements ProductionExceptionHandler {}

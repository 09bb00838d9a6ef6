package io.splashdam.broker.coordinator;

/**
 * Holds a response and the request that it belongs to. That can be the current request, or an earlier one that had to
 * wait.
 */
public record Completion<R>(PendingRequest<R> pendingRequest, R response) {}

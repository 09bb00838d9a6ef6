package io.splashdam.broker.coordinator.group.streams;

/** The address at which an instance answers interactive queries: its {@code application.server}. */
public record UserEndpoint(String host, int port) {}

package io.splashdam.broker.coordinator.group.classic;

/**
 * Describes a protocol that a member supports. Members list their protocols in the order of preference.
 *
 * @param name the name of the assignor, such as {@code range} or {@code cooperative-sticky}
 * @param metadata the member's subscription, which the broker does not interpret
 */
public record MemberProtocol(String name, byte[] metadata) {}

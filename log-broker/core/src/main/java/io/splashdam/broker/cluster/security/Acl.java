package io.splashdam.broker.cluster.security;

import org.jspecify.annotations.Nullable;

/**
 * Allows or denies one operation on the resources of a pattern (KIP-11, KIP-290).
 *
 * @param name the name of the resource, {@link #WILDCARD} for all resources, or a prefix if {@code isPrefixed}
 * @param principal for example {@code User:alice}, or {@code User:*} for all users
 * @param host the client's IP address, a range in CIDR notation, or {@link #WILDCARD}
 */
public record Acl(
        ResourceType type,
        String name,
        boolean isPrefixed,
        String principal,
        String host,
        AclOperation operation,
        boolean isAllowed) {
    /** Matches all resources or all hosts. */
    public static final String WILDCARD = "*";

    static final byte LITERAL = 3;
    static final byte PREFIXED = 4;
    static final byte DENY = 2;
    static final byte ALLOW = 3;

    /** Returns the ACL with these fields of the protocol, or null if a code is unknown or only valid in filters. */
    public static @Nullable Acl of(
            byte type, String name, byte pattern, String principal, String host, byte operation, byte permission) {
        ResourceType knownType = ResourceType.of(type);
        AclOperation knownOperation = AclOperation.of(operation);
        boolean isSpecific = (pattern == LITERAL || pattern == PREFIXED) && (permission == ALLOW || permission == DENY);
        return knownType == null || knownOperation == null || !isSpecific
                ? null
                : new Acl(knownType, name, pattern == PREFIXED, principal, host, knownOperation, permission == ALLOW);
    }

    /** Returns the pattern type in the protocol. */
    public byte patternCode() {
        return isPrefixed ? PREFIXED : LITERAL;
    }

    /** Returns the permission type in the protocol. */
    public byte permissionCode() {
        return isAllowed ? ALLOW : DENY;
    }

    /** Returns whether the pattern includes the resource with this name. */
    public boolean covers(String resource) {
        return isPrefixed ? resource.startsWith(name) : name.equals(resource) || name.equals(WILDCARD);
    }
}

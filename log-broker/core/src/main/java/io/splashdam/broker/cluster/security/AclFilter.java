package io.splashdam.broker.cluster.security;

import org.jspecify.annotations.Nullable;

/** Selects ACLs to describe or to delete (KIP-140). Codes are those of the protocol. Null and {@link #ANY} match everything. */
public record AclFilter(
        byte type,
        @Nullable String name,
        byte pattern,
        @Nullable String principal,
        @Nullable String host,
        byte operation,
        byte permission) {
    /** The code that matches all values of a field. */
    public static final byte ANY = 1;

    /** The pattern type that selects all patterns which include the named resource. */
    private static final byte MATCH = 2;

    /** Returns whether all codes are known. */
    public boolean isValid() {
        return (type == ANY || ResourceType.of(type) != null)
                && (operation == ANY || AclOperation.of(operation) != null)
                && pattern >= ANY
                && pattern <= Acl.PREFIXED
                && permission >= ANY
                && permission <= Acl.ALLOW;
    }

    /** Returns whether this filter selects the ACL. */
    public boolean matches(Acl acl) {
        return (type == ANY || type == acl.type().code())
                && (pattern == ANY || pattern == MATCH || pattern == acl.patternCode())
                && (name == null || (pattern == MATCH ? acl.covers(name) : name.equals(acl.name())))
                && (principal == null || principal.equals(acl.principal()))
                && (host == null || host.equals(acl.host()))
                && (operation == ANY || operation == acl.operation().code())
                && (permission == ANY || permission == acl.permissionCode());
    }
}

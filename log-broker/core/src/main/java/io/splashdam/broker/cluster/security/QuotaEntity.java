package io.splashdam.broker.cluster.security;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Identifies the clients that a quota applies to (KIP-546). Each part is a name, {@link #DEFAULT}, or null if it is absent. */
public record QuotaEntity(
        @Nullable String user,
        @Nullable String clientId,
        @Nullable String ip) {
    /** Stands for each user, client id or address that has no quota of its own. The protocol uses null for it. */
    public static final String DEFAULT = "";

    /** The entity type of users. */
    public static final String USER = "user";

    /** The entity type of client ids. */
    public static final String CLIENT_ID = "client-id";

    /** The entity type of addresses. */
    public static final String IP = "ip";

    /** All entity types. */
    public static final List<String> TYPES = List.of(USER, CLIENT_ID, IP);

    /** Returns the entity with these names by type. Other types are ignored. */
    public static QuotaEntity of(Map<String, String> parts) {
        return new QuotaEntity(parts.get(USER), parts.get(CLIENT_ID), parts.get(IP));
    }

    /** Returns the name of a part as the protocol has it. */
    public static @Nullable String toWire(String name) {
        return name.equals(DEFAULT) ? null : name;
    }

    /** Returns the names of the parts that are present, by type. */
    public Map<String, String> parts() {
        Map<String, String> parts = new LinkedHashMap<>();
        parts.compute(USER, (type, absent) -> user);
        parts.compute(CLIENT_ID, (type, absent) -> clientId);
        parts.compute(IP, (type, absent) -> ip);
        return parts;
    }
}

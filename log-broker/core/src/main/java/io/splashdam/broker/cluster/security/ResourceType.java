package io.splashdam.broker.cluster.security;

import org.jspecify.annotations.Nullable;

/** Lists the types of resources that ACLs protect, in the order of their codes. */
public enum ResourceType {
    TOPIC,
    GROUP,
    CLUSTER,
    TRANSACTIONAL_ID,
    DELEGATION_TOKEN,
    USER;

    /** The name of the only resource of the type {@link #CLUSTER}. */
    public static final String CLUSTER_NAME = "kafka-cluster";

    private static final int FIRST_CODE = 2;

    /** Returns the type with this code, or null if the code is unknown or stands for any type. */
    public static @Nullable ResourceType of(byte code) {
        return code >= FIRST_CODE && code - FIRST_CODE < values().length ? values()[code - FIRST_CODE] : null;
    }

    /** Returns the number in the protocol. */
    @SuppressWarnings("EnumOrdinal")
    public byte code() {
        return (byte) (FIRST_CODE + ordinal());
    }
}

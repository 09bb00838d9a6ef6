package io.splashdam.broker.cluster.security;

import org.jspecify.annotations.Nullable;

/** Lists the operations that an ACL allows or denies, in the order of their codes. */
public enum AclOperation {
    ALL,
    READ,
    WRITE,
    CREATE,
    DELETE,
    ALTER,
    DESCRIBE,
    CLUSTER_ACTION,
    DESCRIBE_CONFIGS,
    ALTER_CONFIGS,
    IDEMPOTENT_WRITE,
    CREATE_TOKENS,
    DESCRIBE_TOKENS,
    TWO_PHASE_COMMIT;

    private static final int FIRST_CODE = 2;

    /** Returns the operation with this code, or null if the code is unknown or stands for any operation. */
    public static @Nullable AclOperation of(byte code) {
        return code >= FIRST_CODE && code - FIRST_CODE < values().length ? values()[code - FIRST_CODE] : null;
    }

    /** Returns the number in the protocol. */
    @SuppressWarnings("EnumOrdinal")
    public byte code() {
        return (byte) (FIRST_CODE + ordinal());
    }

    /** Returns the bit of this operation in a field of authorized operations (KIP-430). */
    public int bit() {
        return 1 << code();
    }
}

package io.splashdam.registry;

/** Ends a request with one of Confluent's error codes. Its first three digits are the HTTP status. */
final class Refusal extends RuntimeException {
    static final int UNKNOWN_SUBJECT = 40401;
    static final int UNKNOWN_VERSION = 40402;
    static final int UNKNOWN_SCHEMA = 40403;
    static final int SUBJECT_SOFT_DELETED = 40404;
    static final int SUBJECT_NOT_SOFT_DELETED = 40405;
    static final int VERSION_SOFT_DELETED = 40406;
    static final int VERSION_NOT_SOFT_DELETED = 40407;
    static final int NO_SUBJECT_CONFIG = 40408;
    static final int NO_SUBJECT_MODE = 40409;
    static final int INCOMPATIBLE = 409;
    static final int INVALID_SCHEMA = 42201;
    static final int INVALID_VERSION = 42202;
    static final int INVALID_CONFIG = 42203;
    static final int INVALID_MODE = 42204;
    static final int NOT_PERMITTED = 42205;
    static final int REFERENCED = 42206;
    static final int INVALID_SUBJECT = 42208;
    static final int UNREADABLE_LOG = 50001;
    static final int UNAVAILABLE = 503;

    private static final long serialVersionUID = 1;

    private final int code;

    Refusal(int code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    int code() {
        return code;
    }

    int status() {
        return code < 1_000 ? code : code / 100;
    }
}

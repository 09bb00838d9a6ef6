package io.splashdam.app.doctor;

/**
 * The result of one check. {@code -o json} prints exactly these fields.
 *
 * @param check  the check
 * @param status whether it was successful
 * @param detail what was found
 * @param remedy what to do about it; empty if the check was successful
 */
record Finding(Check check, Status status, String detail, String remedy) {
    /** The checks, in the order in which a client depends on them. */
    enum Check {
        NAME,
        CONNECT,
        PROTOCOL,
        ADVERTISED,
        VERSIONS,
        PARTITIONS,
        TOPIC,
        PRODUCE,
        CONSUME,
        CLOCK,
        CLEANUP;

        /** Returns whether a failure of this check means that the broker cannot be reached. */
        boolean isAboutReaching() {
            return ordinal() <= ADVERTISED.ordinal();
        }
    }

    /** The result of a check. */
    enum Status {
        OK("✓"),
        WARNING("!"),
        FAILED("✗"),
        /** Not performed, because an earlier check failed or because it was not requested. */
        SKIPPED("-");

        private final String sign;

        Status(String sign) {
            this.sign = sign;
        }

        String sign() {
            return sign;
        }
    }

    static Finding ok(Check check, String detail) {
        return new Finding(check, Status.OK, detail, "");
    }

    static Finding warning(Check check, String detail, String remedy) {
        return new Finding(check, Status.WARNING, detail, remedy);
    }

    static Finding failed(Check check, String detail, String remedy) {
        return new Finding(check, Status.FAILED, detail, remedy);
    }

    static Finding skipped(Check check, String detail) {
        return new Finding(check, Status.SKIPPED, detail, "");
    }

    boolean isFailed() {
        return status == Status.FAILED;
    }
}

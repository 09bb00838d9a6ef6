package io.splashdam.shell;

/** Lists the exit codes of all commands. Scripts rely on the numbers, so they must not change. */
public enum ExitCode {
    /** The command was successful. */
    OK(0),
    /** The operation failed. */
    FAILED(1),
    /** The command line or a value in it is invalid. */
    USAGE(2),
    /** The named topic, group, partition or file does not exist. */
    NOT_FOUND(3),
    /** No broker responds at the address, or it did not respond in time. */
    UNREACHABLE(4),
    /** The named object exists already or is in use. */
    CONFLICT(5);

    private final int number;

    ExitCode(int number) {
        this.number = number;
    }

    /** Returns the exit code of the process. */
    public int number() {
        return number;
    }
}

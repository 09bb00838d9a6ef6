package io.splashdam.shell;

/** Prints the bytes of keys or values. Both methods throw {@link ByteFormat.Mismatch} for bytes of another format. */
public interface Notation {
    /** Returns the text to print to a terminal or file. */
    byte[] print(byte[] bytes);

    /** Returns the value for {@code -o json}: a string, a number or a JSON tree. */
    Object value(byte[] bytes);
}

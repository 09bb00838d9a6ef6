package io.splashdam.pipeline.internal.row;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.OutputStream;
import java.util.Arrays;
import java.util.HexFormat;

/** Collects the bytes of rows. Unlike a {@code ByteArrayOutputStream}, it takes no lock. Owned by one thread. */
public final class TextBuffer extends OutputStream {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private byte[] bytes = new byte[256];
    private int size;

    /** Returns the array, which is valid until the next write. */
    public byte[] array() {
        return bytes;
    }

    public int size() {
        return size;
    }

    public void clear() {
        size = 0;
    }

    public byte[] toBytes() {
        return Arrays.copyOf(bytes, size);
    }

    @Override
    public void write(int value) {
        reserve(1);
        bytes[size++] = (byte) value;
    }

    @Override
    public void write(byte[] from) {
        write(from, 0, from.length);
    }

    @Override
    public void write(byte[] from, int at, int length) {
        reserve(length);
        System.arraycopy(from, at, bytes, size, length);
        size += length;
    }

    /** Writes a range, in which one character of ASCII is written twice. */
    public void writeDoubling(char doubled, byte[] text, int from, int to) {
        reserve(2 * (to - from));
        byte[] into = bytes;
        int end = size;
        for (int at = from; at < to; at++) {
            into[end] = text[at];
            into[end + 1] = text[at];
            end += text[at] == doubled ? 2 : 1;
        }
        size = end;
    }

    /** Writes a text as it is. */
    public void write(String text) {
        write(text.getBytes(UTF_8));
    }

    public void writeNumber(long number) {
        if (number < 0) {
            write('-');
        }
        int digits = 1;
        for (long rest = number / 10; rest != 0; rest /= 10) {
            digits++;
        }
        reserve(digits);
        long rest = number;
        for (int at = size + digits - 1; at >= size; at--, rest /= 10) {
            bytes[at] = (byte) ('0' + Math.abs(rest % 10));
        }
        size += digits;
    }

    /** Writes a JSON string with the bytes of Jackson's generator, which escapes surrogates. */
    public void writeString(String text) {
        write('"');
        writeEscaped(text);
        write('"');
    }

    /**
     * Turns the bytes from an index on into the content of a JSON string, as {@link #writeString} writes it. Returns false if they
     * are not UTF-8.
     */
    public boolean escapeFrom(int from) {
        boolean needsEscapes = false;
        for (int at = PlainText.nextSpecial(bytes, from, size); at < size; ) {
            int next = bytes[at] < 0 ? PlainText.afterCharacter(bytes, at, size) : at + 1;
            if (next == PlainText.INVALID) {
                return false;
            }
            needsEscapes |= next == at + 1 || next == at + 4;
            at = PlainText.nextSpecial(bytes, next, size);
        }
        if (needsEscapes) {
            String text = new String(bytes, from, size - from, UTF_8);
            size = from;
            writeEscaped(text);
        }
        return true;
    }

    private void writeEscaped(String text) {
        for (int at = 0; at < text.length(); at++) {
            char next = text.charAt(at);
            if (next < ' ' || next == '"' || next == '\\' || Character.isSurrogate(next)) {
                writeEscape(next);
            } else if (next < 0x80) {
                write(next);
            } else {
                writeBeyondAscii(next);
            }
        }
    }

    private void writeEscape(char character) {
        int index = PlainText.ESCAPED.indexOf(character);
        write('\\');
        if (index >= 0) {
            write(PlainText.ESCAPES.charAt(index));
        } else {
            write("u" + HEX.toHexDigits(character));
        }
    }

    private void writeBeyondAscii(char character) {
        if (character < 0x800) {
            write(0xc0 | character >> 6);
        } else {
            write(0xe0 | character >> 12);
            write(0x80 | (character >> 6 & 0x3f));
        }
        write(0x80 | (character & 0x3f));
    }

    private void reserve(int moreBytes) {
        if (bytes.length - size < moreBytes) {
            bytes = Arrays.copyOf(bytes, Math.max(Math.addExact(size, moreBytes), 2 * bytes.length));
        }
    }
}

package io.splashdam.console.filter;

/** Converts single code points. Unlike the JDK's coders, it needs no buffer objects. */
final class Utf8 {
    /** Stands for one byte that does not begin a valid sequence. */
    static final int INVALID = -1;

    private Utf8() {}

    static int size(int character) {
        return character < 0x80 ? 1 : character < 0x800 ? 2 : character < 0x10000 ? 3 : 4;
    }

    static int decode(byte[] bytes, int at, int to) {
        if (bytes[at] >= 0) {
            return bytes[at];
        }
        int size = Integer.numberOfLeadingZeros(~bytes[at] << 24);
        if (size < 2 || size > 4 || at + size > to) {
            return INVALID;
        }
        int character = bytes[at] & (0x7f >> size);
        for (int i = 1; i < size; i++) {
            if ((bytes[at + i] & 0xc0) != 0x80) {
                return INVALID;
            }
            character = character << 6 | (bytes[at + i] & 0x3f);
        }
        return size(character) == size && Character.isValidCodePoint(character) ? character : INVALID;
    }

    /** Returns the position after the written bytes. */
    static int encode(int character, byte[] into, int at) {
        int size = size(character);
        int rest = character;
        for (int i = size - 1; i > 0; i--, rest >>= 6) {
            into[at + i] = (byte) (0x80 | (rest & 0x3f));
        }
        into[at] = (byte) (size == 1 ? rest : 0xff00 >> size | rest);
        return at + size;
    }
}

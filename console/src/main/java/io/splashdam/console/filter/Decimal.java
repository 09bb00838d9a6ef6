package io.splashdam.console.filter;

/** Compares numbers in JSON's notation digit by digit, so that none is rounded. A reusable view of their bytes. */
final class Decimal {
    private static final long MAX_EXPONENT = Long.MAX_VALUE / 100;
    private static final int INVALID = -1;

    private byte[] bytes = {};
    private int sign;
    private int firstDigit;
    private int digitsEnd;

    /** The power of ten of the first digit that is not zero. */
    private long magnitude;

    /** Returns false if the bytes are not a number. */
    boolean wrap(byte[] text, int from, int to) {
        if (numberEnd(text, from, to) != to) {
            return false;
        }
        bytes = text;
        firstDigit = -1;
        int point = -1;
        for (digitsEnd = from; digitsEnd < to && text[digitsEnd] <= '9'; digitsEnd++) {
            if (text[digitsEnd] == '.') {
                point = digitsEnd;
            } else if (firstDigit < 0 && text[digitsEnd] > '0') {
                firstDigit = digitsEnd;
            }
        }
        int distance = (point < 0 ? digitsEnd : point) - firstDigit;
        magnitude = (distance > 0 ? distance - 1 : distance) + exponent(digitsEnd + 1, to);
        sign = firstDigit < 0 ? 0 : text[from] == '-' ? -1 : 1;
        return true;
    }

    /** Also accepts leading zeros. */
    private static int numberEnd(byte[] text, int from, int to) {
        int at = endOfDigits(text, from < to && text[from] == '-' ? from + 1 : from, to);
        if (at != INVALID && at < to && text[at] == '.') {
            at = endOfDigits(text, at + 1, to);
        }
        if (at != INVALID && at + 1 < to && (text[at] == 'e' || text[at] == 'E')) {
            at = endOfDigits(text, text[at + 1] == '-' || text[at + 1] == '+' ? at + 2 : at + 1, to);
        }
        return at;
    }

    private static int endOfDigits(byte[] text, int from, int to) {
        int at = from;
        while (at < to && text[at] >= '0' && text[at] <= '9') {
            at++;
        }
        return at == from ? INVALID : at;
    }

    private long exponent(int from, int to) {
        long exponent = 0;
        for (int at = from; at < to; at++) {
            exponent = Math.min(MAX_EXPONENT, exponent * 10 + Math.max(0, bytes[at] - '0'));
        }
        return from < to && bytes[from] == '-' ? -exponent : exponent;
    }

    int compare(Decimal other) {
        if (sign != other.sign || sign == 0) {
            return sign - other.sign;
        }
        int order = Long.compare(magnitude, other.magnitude);
        int mine = firstDigit;
        int theirs = other.firstDigit;
        while (order == 0 && (mine < digitsEnd || theirs < other.digitsEnd)) {
            order = digit(mine) - other.digit(theirs);
            mine += digit(mine + 1) == '.' ? 2 : 1;
            theirs += other.digit(theirs + 1) == '.' ? 2 : 1;
        }
        return sign * order;
    }

    private int digit(int at) {
        return at < digitsEnd ? bytes[at] : '0';
    }
}

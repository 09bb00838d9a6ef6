package io.splashdam.console.watch;

/** Formats the numbers in sentences. */
public final class Words {
    private Words() {}

    /** Returns a text such as "1 record" or "1,200 records". */
    public static String count(long count, String noun) {
        return number((double) count) + " " + noun + (count == 1 ? "" : "s");
    }

    /** Returns a number with separators, and with a decimal place if it is small. */
    public static String number(double value) {
        long tenths = Math.round(value * 10);
        if (tenths < 100 && tenths % 10 > 0) {
            return tenths / 10 + "." + tenths % 10;
        }
        StringBuilder digits = new StringBuilder().append(Math.round(value));
        for (int at = digits.length() - 3; at > (value < 0 ? 1 : 0); at -= 3) {
            digits.insert(at, ',');
        }
        return digits.toString();
    }

    /** Returns a text such as "19 ms" or "1 min 35 s". */
    public static String duration(double ms) {
        long seconds = (long) (ms / 1_000);
        if (seconds < 60) {
            return ms < 0.1
                    ? number(ms * 1_000) + " µs"
                    : seconds == 0 ? number(ms) + " ms" : number(ms / 1_000) + " s";
        }
        if (seconds < 3_600) {
            return seconds / 60 + " min " + seconds % 60 + " s";
        }
        return seconds < 2 * 86_400
                ? seconds / 3_600 + " h " + seconds / 60 % 60 + " min"
                : count(seconds / 86_400, "day");
    }

    /** Returns a sentence about a lag. {@code growth} is in records per second. */
    public static String lag(long records, long lagMs, double growth) {
        String trend = Math.abs(growth) < 0.1
                ? ""
                : (growth > 0 ? ", growing by " : ", shrinking by ") + number(Math.abs(growth)) + "/s";
        return "Lag: " + count(records, "record") + " (" + duration((double) lagMs) + ")" + trend + ".";
    }
}

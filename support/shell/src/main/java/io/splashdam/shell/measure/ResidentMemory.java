package io.splashdam.shell.measure;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Asks a program of macOS or Windows for the resident memory of a process. Java has no API for it. */
final class ResidentMemory {
    /** Matches the output of {@code ps}, or the last column of {@code tasklist}, whose digits are grouped by the user's locale. */
    private static final Pattern KIBIBYTES = Pattern.compile("(?:^|\",\")(\\d[^\"]*)\"?$");

    private ResidentMemory() {}

    /** Returns 0 if the process has ended, or the program is missing. */
    static long bytesOf(long pid) {
        List<String> command = System.getProperty("os.name").startsWith("Windows")
                ? List.of("tasklist", "/fi", "PID eq " + pid, "/fo", "csv", "/nh")
                : List.of("ps", "-o", "rss=", "-p", String.valueOf(pid));
        var program = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
        try (BufferedReader output = program.start().inputReader()) {
            return bytesIn(output.readAllAsString());
        } catch (IOException e) {
            return 0;
        }
    }

    static long bytesIn(String output) {
        Matcher size = KIBIBYTES.matcher(output.strip());
        return size.find() ? Long.parseLong(size.group(1).replaceAll("\\D", "")) * 1024 : 0;
    }
}

package io.splashdam.app.configs;

import io.splashdam.shell.CommandFailure;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Parses the value of {@code --add-config}: {@code k1=v1,k2=[v1,v2],k3=v3}. Values that contain commas are in brackets.
 * Pure.
 */
final class AddConfigParser {
    private AddConfigParser() {}

    static Map<String, String> parse(String text) {
        var settings = new LinkedHashMap<String, String>();
        int at = 0;
        while (at < text.length()) {
            int equals = text.indexOf('=', at);
            if (equals < 0 || text.substring(at, equals).isBlank()) {
                throw CommandFailure.usage(
                        "'" + text.substring(at) + "' is not a setting", "write KEY=VALUE,KEY=[V1,V2]");
            }
            String key = text.substring(at, equals).strip();
            boolean isBracketed = equals + 1 < text.length() && text.charAt(equals + 1) == '[';
            int end = isBracketed ? text.indexOf(']', equals) : text.indexOf(',', equals);
            if (isBracketed && end < 0) {
                throw CommandFailure.usage(
                        "the closing bracket of the value of " + key + " is missing", "write KEY=[V1,V2]");
            }
            end = end < 0 ? text.length() : end;
            settings.put(
                    key, text.substring(equals + (isBracketed ? 2 : 1), end).strip());
            at = isBracketed ? end + 1 : end;
            if (at < text.length() && text.charAt(at) != ',') {
                throw CommandFailure.usage(
                        "expected a comma before '" + text.substring(at) + "'", "separate settings with commas");
            }
            at++;
        }
        return settings;
    }
}

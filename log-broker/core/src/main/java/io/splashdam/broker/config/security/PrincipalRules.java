package io.splashdam.broker.config.security;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** Converts the subject of a certificate to a user name, as {@code ssl.principal.mapping.rules} says (KIP-371). Immutable. */
public final class PrincipalRules {
    private static final String PART = "((?:[^/\\\\]|\\\\.)*+)/";
    private static final Pattern RULE =
            Pattern.compile("\\G\\s*(?:DEFAULT|RULE:" + PART + PART + "([LU]?))\\s*(?:,|$)");
    private static final Pattern GROUP_REFERENCE = Pattern.compile("\\\\.|\\$(.?)");
    private static final Rule DEFAULT = new Rule(Pattern.compile("(?s).+"), "$0", "");

    private final List<Rule> rules = new ArrayList<>();

    private record Rule(Pattern pattern, String replacement, String letterCase) {
        String apply(String subject) {
            String name = pattern.matcher(subject).replaceAll(replacement);
            return switch (letterCase) {
                case "L" -> name.toLowerCase(Locale.ROOT);
                case "U" -> name.toUpperCase(Locale.ROOT);
                default -> name;
            };
        }
    }

    PrincipalRules(ListenerScope scope) {
        String text = scope.text(AuthenticationSettings.PRINCIPAL_RULES);
        Matcher matcher = RULE.matcher(text);
        do {
            if (!matcher.find()) {
                throw scope.invalid(
                        AuthenticationSettings.PRINCIPAL_RULES,
                        "expected a list of RULE:pattern/replacement/[LU] and DEFAULT");
            }
            rules.add(matcher.group(1) == null ? DEFAULT : rule(matcher, scope));
        } while (matcher.end() < text.length());
    }

    private static Rule rule(Matcher parts, ListenerScope scope) {
        Pattern pattern;
        try {
            pattern = Pattern.compile(parts.group(1));
        } catch (PatternSyntaxException e) {
            throw scope.invalid(AuthenticationSettings.PRINCIPAL_RULES, "correct the pattern: " + e.getDescription());
        }
        String validGroup = "[0-" + Math.min(9, pattern.matcher("").groupCount()) + "{]";
        if (GROUP_REFERENCE
                .matcher(parts.group(2))
                .results()
                .anyMatch(found -> found.group(1) != null && !found.group(1).matches(validGroup))) {
            throw scope.invalid(
                    AuthenticationSettings.PRINCIPAL_RULES,
                    "a replacement refers to a group that its pattern does not have");
        }
        return new Rule(pattern, parts.group(2), parts.group(3));
    }

    /** Returns the name that the first matching rule yields for a subject (RFC 2253), or null if no rule matches. */
    public @Nullable String userOf(String subject) {
        for (Rule rule : rules) {
            if (rule.pattern().matcher(subject).matches()) {
                return rule.apply(subject);
            }
        }
        return null;
    }
}

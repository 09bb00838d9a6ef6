package io.splashdam.broker.failure;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Removes the secrets from an address before it is printed or stored. The address need not be a valid URL. */
public final class ShownAddress {
    private static final Pattern ORIGIN =
            Pattern.compile("(\\w+://)?(?:[^/?#]*@)?((?:\\[[\\p{XDigit}:.]*]|[\\w.-]*)(?::\\d+(?![^/?#]))?)");

    private ShownAddress() {}

    /** Returns only scheme, host and port. This is for addresses whose path may be a secret, as that of a webhook is. */
    public static String origin(String address) {
        Matcher parts = ORIGIN.matcher(address);
        return parts.lookingAt() ? (parts.group(1) == null ? "" : parts.group(1)) + parts.group(2) : "";
    }

    /**
     * Returns the address with its path, but without a login and parameters. Pipelines store a part of the result as the name of a
     * database, so its path must stay the same in later versions.
     */
    public static String withoutSecrets(String address) {
        return address.replaceFirst("(?s)[?;].*", "")
                .replaceAll("//[^/]*@", "//")
                .replaceFirst("^(jdbc:oracle:\\w+:).*@", "$1@")
                // MySQL also accepts //(host=db,password=secret)/shop.
                .replaceAll("(?i)(?<=[(,])(password\\d?)=[^,)]*", "$1=[hidden]");
    }
}

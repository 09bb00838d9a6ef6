package io.splashdam.connect.internal.jdbc.sql;

import java.util.HexFormat;
import java.util.regex.Pattern;

/** Defines the text that stands for binary data in the JSON of a row. Pure. */
public final class BinaryText {
    /** Prefix of binary data in text form, as in PostgreSQL. Two hexadecimal digits per byte follow. */
    public static final String HEX_PREFIX = "\\x";

    private static final Pattern HEX = Pattern.compile("\\\\x([0-9a-fA-F]{2})*+");

    private BinaryText() {}

    public static boolean isSqliteBlob(DatabaseColumn databaseColumn) {
        return databaseColumn.typeName().isEmpty() || databaseColumn.typeName().contains("blob");
    }

    public static boolean isHex(Object value) {
        return value instanceof String text && HEX.matcher(text).matches();
    }

    public static byte[] bytes(Object hex) {
        return HexFormat.of().parseHex(hex.toString().substring(HEX_PREFIX.length()));
    }
}

package io.splashdam.broker.config.setting;

/** Defines the type of a setting, with its id in DescribeConfigs (API key 32, since version 3). */
public enum ConfigType {
    BOOLEAN(1),
    STRING(2),
    INT(3),
    SHORT(4),
    LONG(5),
    DOUBLE(6),
    LIST(7),
    CLASS(8),
    PASSWORD(9);

    private final byte id;

    ConfigType(int id) {
        this.id = (byte) id;
    }

    /** Returns the id in the protocol. */
    public byte id() {
        return id;
    }
}

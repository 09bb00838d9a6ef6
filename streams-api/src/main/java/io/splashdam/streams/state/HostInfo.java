package io.splashdam.streams.state;

/** Where an instance can be asked: what its {@code application.server} says. */
public record HostInfo(String host, int port) {
    private static final HostInfo UNAVAILABLE = new HostInfo("unavailable", -1);

    /** Of an instance that does not say where it can be asked. */
    public static HostInfo unavailable() {
        return UNAVAILABLE;
    }

    /** @throws IllegalArgumentException for anything but {@code host:port}, which may begin with a protocol */
    public static HostInfo buildFromEndpoint(String endPoint) {
        String text = endPoint.replaceFirst("^[a-zA-Z][a-zA-Z0-9+.-]*://", "");
        int colon = text.lastIndexOf(':');
        try {
            return new HostInfo(
                    text.substring(0, Math.max(0, colon)).replaceAll("^\\[|]$", ""),
                    Integer.parseInt(text.substring(colon + 1)));
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("application.server=" + endPoint + ": expected host:port", e);
        }
    }
}

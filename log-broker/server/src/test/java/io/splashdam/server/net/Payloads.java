package io.splashdam.server.net;

import io.netty.channel.Channel;

/** Returns what a payload writes to a channel, for tests of the layers above. */
public final class Payloads {
    private Payloads() {}

    public static void write(Payload payload, Channel channel) {
        payload.writeTo(channel, channel.newPromise().addListener(written -> payload.onSent()));
        channel.flush();
    }
}

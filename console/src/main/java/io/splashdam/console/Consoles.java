package io.splashdam.console;

import io.splashdam.broker.Broker;
import io.splashdam.broker.WebConsoleFactory;
import io.splashdam.broker.console.Site;
import io.splashdam.broker.console.WebConsole;
import io.splashdam.broker.peer.Peers;
import org.jspecify.annotations.Nullable;

/** Provides the web console to brokers, and to processes without one. */
public final class Consoles implements WebConsoleFactory, WebConsole.Factory {
    @Override
    public WebConsole open(Broker broker, @Nullable Peers peers) {
        return new RunningConsole(broker.site(), broker, peers);
    }

    @Override
    public WebConsole open(Site site) {
        return new RunningConsole(site, null, null);
    }
}

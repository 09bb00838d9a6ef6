package io.splashdam.broker.config;

import io.splashdam.broker.config.security.SecurityProtocol;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.config.setting.Settings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The listeners of a broker, as defined by {@code listeners}, {@code advertised.listeners}, {@code
 * listener.security.protocol.map} and {@code inter.broker.listener.name}. The rules are those of Kafka.
 *
 * @param clients the listeners for Kafka clients, in the order of the configuration; empty without a broker
 * @param controllers the listeners for Kafka's controller. A single node does not open them.
 */
record Listeners(List<ListenerConfig> clients, List<Endpoint> controllers) {
    static final String PLAINTEXT = "PLAINTEXT";

    /** Listeners whose names begin with this prefix do not require an entry in the protocol map. In Kafka they do. */
    private static final String PLAINTEXT_PREFIX = PLAINTEXT + "_";

    private static final Pattern IPV4 = Pattern.compile("\\d+\\.\\d+\\.\\d+\\.\\d+");

    private static final String LISTENERS = BrokerSettings.LISTENERS.name();
    private static final String ADVERTISED = BrokerSettings.ADVERTISED_LISTENERS.name();
    private static final String PROTOCOL_MAP = "listener.security.protocol.map";
    private static final String INTER_BROKER = "inter.broker.listener.name";
    private static final String INTER_BROKER_PROTOCOL = "security.inter.broker.protocol";

    /**
     * Evaluates the settings of the listeners.
     *
     * @param foreign the given settings of Kafka that are not defined in {@link BrokerSettings}
     */
    static Listeners of(Settings settings, Map<String, String> foreign) {
        Set<String> controllerNames = names(foreign.getOrDefault("controller.listener.names", ""));
        controllerNames.addAll(names(foreign.getOrDefault("control.plane.listener.name", "")));
        Map<String, Endpoint> advertised = endpoints(ADVERTISED, settings.text(BrokerSettings.ADVERTISED_LISTENERS));
        advertised.keySet().removeAll(controllerNames);
        boolean isGiven = settings.isGiven(BrokerSettings.LISTENERS)
                && !settings.required(BrokerSettings.LISTENERS).isEmpty();
        Map<String, Endpoint> binds = isGiven || advertised.isEmpty()
                ? endpoints(LISTENERS, settings.text(BrokerSettings.LISTENERS))
                : onEveryAddress(advertised);

        List<Endpoint> controllers = new ArrayList<>();
        List<Endpoint> clients = new ArrayList<>();
        binds.forEach((name, bind) -> (controllerNames.contains(name) ? controllers : clients).add(bind));
        if (Roles.of(foreign) == Roles.CONTROLLER) {
            return new Listeners(List.of(), List.copyOf(controllers));
        }
        checkClients(clients, settings.required(BrokerSettings.LISTENERS), foreign);
        checkExisting(ADVERTISED, advertised.values(), clients);
        checkInterBroker(foreign.getOrDefault(INTER_BROKER, ""), clients);
        checkInterBrokerProtocol(foreign, clients);
        List<ListenerConfig> listeners = new ArrayList<>();
        clients.forEach(bind -> listeners.add(new ListenerConfig(bind, advertised(bind, advertised.get(bind.name())))));
        return new Listeners(List.copyOf(listeners), List.copyOf(controllers));
    }

    /** Returns the name of the listener that brokers use to connect to each other. */
    String interBroker(Map<String, String> foreign) {
        String given = upper(foreign.getOrDefault(INTER_BROKER, foreign.getOrDefault(INTER_BROKER_PROTOCOL, "")));
        if (!given.isEmpty()) {
            return given;
        }
        List<String> names = clients.stream().map(ListenerConfig::name).toList();
        return names.isEmpty() || names.contains(PLAINTEXT) ? PLAINTEXT : names.get(0);
    }

    /** Returns the protocol that the map or the name of a listener specifies, or null if neither does. */
    static @Nullable SecurityProtocol protocolOf(String name, Map<String, String> foreign) {
        String map = foreign.getOrDefault(PROTOCOL_MAP, "");
        String mapped = protocols(map).get(name);
        if (mapped == null) {
            return name.startsWith(PLAINTEXT_PREFIX) ? SecurityProtocol.PLAINTEXT : SecurityProtocol.named(name);
        }
        SecurityProtocol protocol = SecurityProtocol.named(mapped);
        if (protocol == null) {
            throw new ConfigException(
                    PROTOCOL_MAP, map, "expected PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL for " + name);
        }
        return protocol;
    }

    /** Parses a list of endpoints, and returns them by name in their original order. */
    private static Map<String, Endpoint> endpoints(String key, @Nullable String list) {
        Map<String, Endpoint> endpoints = new LinkedHashMap<>();
        for (String element : Settings.elements(list == null ? "" : list)) {
            Endpoint endpoint = Endpoint.parse(key, element);
            if (endpoints.put(endpoint.name(), endpoint) != null) {
                throw new ConfigException(
                        key,
                        element,
                        "there are two listeners with the name " + endpoint.name() + "; give each a unique name");
            }
        }
        return endpoints;
    }

    /**
     * Derives {@code listeners} from the advertised addresses if only these are given, as Kafka's container images do.
     */
    private static Map<String, Endpoint> onEveryAddress(Map<String, Endpoint> advertised) {
        Map<String, Endpoint> binds = new LinkedHashMap<>();
        advertised.forEach((name, endpoint) -> binds.put(name, new Endpoint(name, "", endpoint.port())));
        return binds;
    }

    private static void checkClients(List<Endpoint> clients, String given, Map<String, String> foreign) {
        if (clients.isEmpty()) {
            throw new ConfigException(
                    LISTENERS, given, "expected an address for clients, such as PLAINTEXT://127.0.0.1:9092");
        }

        for (int i = 0; i < clients.size(); i++) {
            Endpoint client = clients.get(i);
            if (protocolOf(client.name(), foreign) == null) {
                throw new ConfigException(
                        LISTENERS,
                        client.toString(),
                        "set its protocol in " + PROTOCOL_MAP + ", or use PLAINTEXT://HOST:PORT");
            }
            for (Endpoint earlier : clients.subList(0, i)) {
                if (client.port() != 0 && client.port() == earlier.port() && !isIpv4AndIpv6(earlier, client)) {
                    throw new ConfigException(
                            LISTENERS,
                            client.toString(),
                            earlier.name() + " has the same port; give each listener a different port");
                }
            }
        }
    }

    /**
     * Returns whether one endpoint has an IPv4 address and the other an IPv6 address. Only then may they share a port.
     */
    private static boolean isIpv4AndIpv6(Endpoint a, Endpoint b) {
        return isIpv4(a) && isIpv6(b) || isIpv6(a) && isIpv4(b);
    }

    private static boolean isIpv4(Endpoint endpoint) {
        return IPV4.matcher(endpoint.host()).matches();
    }

    private static boolean isIpv6(Endpoint endpoint) {
        return endpoint.host().indexOf(':') >= 0;
    }

    private static void checkExisting(String key, Iterable<Endpoint> named, List<Endpoint> clients) {
        for (Endpoint endpoint : named) {
            if (clients.stream().noneMatch(client -> client.name().equals(endpoint.name()))) {
                throw new ConfigException(
                        key,
                        endpoint.toString(),
                        "there is no listener " + endpoint.name() + "; " + choices(clients) + ", or add it to "
                                + LISTENERS);
            }
        }
    }

    private static void checkInterBroker(String given, List<Endpoint> clients) {
        String name = upper(given);
        if (!name.isEmpty()
                && clients.stream().noneMatch(client -> client.name().equals(name))) {
            throw new ConfigException(
                    INTER_BROKER, given, "there is no listener " + name + " for clients; " + choices(clients));
        }
    }

    private static void checkInterBrokerProtocol(Map<String, String> foreign, List<Endpoint> clients) {
        String protocol = upper(foreign.getOrDefault(INTER_BROKER_PROTOCOL, ""));
        if (protocol.isEmpty() || Roles.of(foreign) == Roles.SINGLE_NODE) {
            return;
        }
        if (foreign.containsKey(INTER_BROKER)
                || clients.stream().noneMatch(client -> client.name().equals(protocol))) {
            throw new ConfigException(
                    INTER_BROKER_PROTOCOL,
                    protocol,
                    "remove it, and name a listener in " + INTER_BROKER + "; " + choices(clients));
        }
    }

    private static String choices(List<Endpoint> clients) {
        return "use " + String.join(" or ", clients.stream().map(Endpoint::name).toList());
    }

    /**
     * Returns the advertised address of a listener, which is the bound address unless {@code advertised.listeners}
     * contains another one.
     */
    private static Endpoint advertised(Endpoint bind, @Nullable Endpoint given) {
        Endpoint advertised = given != null ? given : bind;
        if (advertised.isEveryAddress() && !advertised.host().isEmpty()) {
            throw new ConfigException(
                    given != null ? ADVERTISED : LISTENERS,
                    advertised.toString(),
                    "clients cannot connect to a wildcard address; set " + bind.name() + "://HOST:" + bind.port()
                            + " in " + ADVERTISED + ", with the host name that clients use");
        }
        return advertised;
    }

    private static Map<String, String> protocols(String map) {
        Map<String, String> protocols = new HashMap<>();
        for (String element : Settings.elements(map)) {
            int colon = element.indexOf(':');
            if (colon <= 0) {
                throw new ConfigException(PROTOCOL_MAP, map, "expected NAME:PROTOCOL,…");
            }
            protocols.put(upper(element.substring(0, colon)), upper(element.substring(colon + 1)));
        }
        return protocols;
    }

    private static Set<String> names(String list) {
        Set<String> names = new LinkedHashSet<>();
        Settings.elements(list).forEach(name -> names.add(upper(name)));
        return names;
    }

    private static String upper(String text) {
        return text.strip().toUpperCase(Locale.ROOT);
    }
}

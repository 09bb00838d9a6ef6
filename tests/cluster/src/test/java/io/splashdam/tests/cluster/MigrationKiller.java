package io.splashdam.tests.cluster;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.IncompatibleThreadStateException;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.ListeningConnector;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.VMDisconnectEvent;
import com.sun.jdi.request.ClassPrepareRequest;
import java.util.List;
import java.util.Map;

/** Kills a program at an exact commit of its migration. It stops the program there as a debugger, so the product needs no hook. */
final class MigrationKiller {
    private static final String TRANSACTION = "io.splashdam.streams.embedded.EmbeddedTransaction";

    private MigrationKiller() {}

    /**
     * Runs a command, and returns false if it has ended before the commit.
     *
     * @param number counts the commits of the caller from 1
     * @param caller the simple name of a class and the name of its method, with a dot between
     */
    static boolean killBeforeCommit(int number, String caller, ReleasedProgram program, String command)
            throws Exception {
        ListeningConnector debugger = Bootstrap.virtualMachineManager().listeningConnectors().stream()
                .filter(each -> each.transport().name().equals("dt_socket"))
                .findAny()
                .orElseThrow();
        Map<String, Connector.Argument> arguments = debugger.defaultArguments();
        arguments.get("localAddress").setValue("127.0.0.1");
        arguments.get("timeout").setValue(String.valueOf(Eventually.LIMIT.toMillis()));
        String port = debugger.startListening(arguments).replaceFirst(".*:", "");
        Process process =
                program.start(List.of("-agentlib:jdwp=transport=dt_socket,address=127.0.0.1:" + port), command);
        try {
            return awaitCommit(number, caller, debugger.accept(arguments));
        } finally {
            process.destroyForcibly().waitFor();
            debugger.stopListening(arguments);
        }
    }

    private static boolean awaitCommit(int number, String caller, VirtualMachine program) throws Exception {
        ClassPrepareRequest loading = program.eventRequestManager().createClassPrepareRequest();
        loading.addClassFilter(TRANSACTION);
        loading.enable();
        int commits = 0;
        while (true) {
            EventSet events = program.eventQueue().remove();
            for (Event event : events) {
                if (event instanceof ClassPrepareEvent loaded) {
                    var commit = loaded.referenceType().methodsByName("commit").getFirst();
                    program.eventRequestManager()
                            .createBreakpointRequest(commit.location())
                            .enable();
                } else if (event instanceof BreakpointEvent hit && isCalledBy(caller, hit) && ++commits == number) {
                    return true;
                } else if (event instanceof VMDisconnectEvent) {
                    return false;
                }
            }
            events.resume();
        }
    }

    private static boolean isCalledBy(String caller, BreakpointEvent hit) throws IncompatibleThreadStateException {
        return hit.thread().frames().stream()
                .map(frame -> frame.location().declaringType().name() + "."
                        + frame.location().method().name())
                .anyMatch(method -> method.endsWith("." + caller));
    }
}

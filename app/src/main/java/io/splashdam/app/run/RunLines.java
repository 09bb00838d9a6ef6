package io.splashdam.app.run;

import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.command.RunReport;
import io.splashdam.shell.Table;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;

/** Prints the lines of {@code splashdam run}. */
record RunLines(PrintStream out, boolean isEnding) implements RunReport {
    @Override
    public void onOpen(String line) {
        print(line);
    }

    @Override
    public void onProgress(String line) {
        print(line);
    }

    @Override
    public void onEnd(Result result) {
        out.print(result.summary().recalculated());
        List<PipelineSummary.Counts> apps = result.summary().applications();
        if (isEnding && !apps.isEmpty()) {
            Table table = new Table("APPLICATION", "READ", "WRITTEN", "SAVED", "DROPPED");
            apps.forEach(app -> table.row(app.applicationId(), app.read(), app.written(), app.saved(), app.dropped()));
            table.print(out);
        }
        result.summary().unsent().forEach(each -> print(each.toString()));
        result.summary().waiting().forEach(each -> print(each.toString()));
        result.summary().differences().forEach(each -> print(each.toString()));
        result.summary().stepTable().lines().forEach(this::print);
        result.dropped().forEach(this::print);
        Optional.ofNullable(result.rates()).ifPresent(this::print);
    }

    private void print(String line) {
        out.println(line);
        out.flush();
    }
}

package io.splashdam.streams.engine.values;

import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.util.ArrayList;
import java.util.List;

/** Creates the modules with which Jackson reads more values as they were written. */
public final class ValueModules {
    private ValueModules() {}

    /** Returns the modules for the order of sets and maps, for the classes of their elements, and for Kotlin if Jackson's module is on the class path. */
    public static List<Module> create() {
        var linked = new SimpleModule("splashdam-linked-collections");
        linked.setAbstractTypes(new LinkedCollections());
        List<Module> modules = new ArrayList<>(Kotlin.modules());
        modules.add(linked);
        modules.add(new SimpleModule("splashdam-erased-types").setSerializerModifier(new ErasedTypes()));
        return modules;
    }
}

package io.splashdam.streams.engine.values;

import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.module.SimpleModule;

/** Creates the modules with which Jackson reads more values as they were written. */
public final class ValueModules {
    private ValueModules() {}

    /** Returns the module that refuses {@link Jackson2}, and the modules for the order of sets and maps, for the classes of their elements, and for Kotlin if Jackson's module is on the class path. */
    public static List<JacksonModule> create() {
        var linked = new SimpleModule("splashdam-linked-collections");
        linked.setAbstractTypes(new LinkedCollections());
        List<JacksonModule> modules = new ArrayList<>(Kotlin.modules());
        modules.add(linked);
        modules.add(ErasedTypes.module());
        modules.add(new AnnotationRules("splashdam-jackson-2", new Jackson2()));
        return modules;
    }
}

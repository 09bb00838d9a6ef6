package io.splashdam.streams.engine.values;

import tools.jackson.databind.AnnotationIntrospector;
import tools.jackson.databind.module.SimpleModule;

/** Adds rules that apply where the annotations of a class say nothing. */
// A mapper's modules are never serialized.
@SuppressWarnings("serial")
final class AnnotationRules extends SimpleModule {
    private final AnnotationIntrospector rules;

    AnnotationRules(String name, AnnotationIntrospector rules) {
        super(name);
        this.rules = rules;
    }

    @Override
    public void setupModule(SetupContext context) {
        super.setupModule(context);
        context.appendAnnotationIntrospector(rules);
    }
}

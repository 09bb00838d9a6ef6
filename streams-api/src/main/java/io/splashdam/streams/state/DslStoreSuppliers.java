package io.splashdam.streams.state;

/**
 * Specifies a type of stores; see {@link BuiltInDslStoreSuppliers}. All stores of an application have the type that
 * its settings specify.
 */
public interface DslStoreSuppliers {}

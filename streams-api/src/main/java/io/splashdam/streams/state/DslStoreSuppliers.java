package io.splashdam.streams.state;

/** Where stores rest; see {@link BuiltInDslStoreSuppliers}. All stores of an application rest where its settings say. */
public interface DslStoreSuppliers {}

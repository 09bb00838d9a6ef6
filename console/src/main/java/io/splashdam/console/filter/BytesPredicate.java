package io.splashdam.console.filter;

/** Tests a part of an array. */
interface BytesPredicate {
    boolean test(byte[] bytes, int from, int to);
}

package io.splashdam.console.diagram;

/** Connects two boxes, which are given by their ids. */
public record Edge(String from, String to) {}

package io.annulus.benchmarks.interfaces;

/** The size of each value, and the number of calling threads. */
record Load(int valueBytes, int callers) {}

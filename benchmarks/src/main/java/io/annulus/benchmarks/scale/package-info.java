/** Programs that each measure one scalability goal, and print the result beside it. */
package io.annulus.benchmarks.scale;

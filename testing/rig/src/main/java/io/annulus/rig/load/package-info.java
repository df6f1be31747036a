/** Loads for real nodes. {@link io.annulus.rig.load.LoadDriver} runs any operation, and {@link io.annulus.rig.load.CheckedLoad} also verifies its writes. */
package io.annulus.rig.load;

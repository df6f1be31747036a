package io.annulus.itests.general;

/** The keyspaces of a run. */
enum Space {
    CAUSAL("causal", "causal", Ingredient.CAUSAL),
    LATEST("latest", "last-write-wins", Ingredient.LAST_WRITE_WINS),
    DECIDED("decided", "linearizable", Ingredient.LINEARIZABLE),
    BOUNDED("bounded", "causal", Ingredient.VERSION_BOUND),
    MERGED("merged", "causal", Ingredient.MERGE_FUNCTION);

    final String keyspace;
    final String mode;
    final Ingredient ingredient;

    Space(String keyspace, String mode, Ingredient ingredient) {
        this.keyspace = keyspace;
        this.mode = mode;
        this.ingredient = ingredient;
    }

    boolean isCausal() {
        return mode.equals(CAUSAL.mode);
    }

    /** The full name of one of its settings. */
    String setting(String key) {
        return "annulus.keyspace-" + keyspace + "/" + key;
    }
}

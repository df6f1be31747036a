package io.annulus.replication.schema;

import io.annulus.api.ring.KeyspaceQuorum;
import io.annulus.api.ring.Ring;
import io.annulus.replication.node.context.NodeContext;
import io.annulus.spi.message.DefinitionsReply;
import io.annulus.spi.metadata.Definitions;
import io.annulus.spi.ring.AgreedValues;
import io.annulus.spi.ring.Amendment;
import io.annulus.spi.ring.Movement;
import io.annulus.spi.runtime.Completion;
import io.annulus.spi.text.EscapedLog;
import io.annulus.support.config.keys.KeyspaceKeys;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the ring follow the edits of this node's files that the files of all other members have too. A higher greatest TTL needs no other file. Event loop only.
 */
record FileEdits(
        NodeContext node,
        LocalKeyspaces local,
        KnownDefinitions known,
        AgreedRetention retention,
        DefinitionChanges changes) {

    private static final Logger LOG = EscapedLog.of(Logger.class, LoggerFactory.getLogger(FileEdits.class));

    /** Precedes a keyspace's name in a {@link #report}, for the other settings of its file. */
    private static final String DEFAULTS = "defaults/";

    /** Stands for the terms of a node that has never had the file. One that has had it may only be waiting for its bundle. */
    private static final String ABSTAINS = "-";

    /** What this node tells the others of its files. */
    Map<String, String> report() {
        Map<String, String> texts = new TreeMap<>();
        texts.put(Definitions.RETENTION, RetentionSchedule.PERIODS.encode(retention.configured()));
        known.all().forEach((name, definition) -> {
            if (definition.filedDefaults().isPresent() && local.isOfTheRing(name)) {
                texts.put(Definitions.KEYSPACES.nameOf(name), ABSTAINS);
            }
        });
        local.configured().forEach((name, terms) -> {
            texts.put(Definitions.KEYSPACES.nameOf(name), terms.text());
            texts.put(DEFAULTS + name, Definition.DEFAULTS.encode(local.defaultsOf(name)));
        });
        return texts;
    }

    boolean exist() {
        return concernTerms() || !editedDefaults().isEmpty();
    }

    boolean concernTerms() {
        return retention.isEdited() || !edited().isEmpty();
    }

    boolean raiseMaxTtl() {
        return edited().entrySet().stream().anyMatch(this::raises);
    }

    private boolean raises(Map.Entry<String, KeyspaceSchema> file) {
        return known.of(file.getKey())
                .filter(now -> now.isRaisedBy(file.getValue()))
                .isPresent();
    }

    /** The keyspaces from files whose other settings differ in this node's file. */
    private List<String> editedDefaults() {
        return local.configured().entrySet().stream()
                .filter(file -> known.of(file.getKey())
                        .filter(now -> now.terms().mode().equals(file.getValue().mode()))
                        .flatMap(Definition::filedDefaults)
                        .filter(filed -> !filed.equals(local.defaultsOf(file.getKey())))
                        .isPresent())
                .map(Map.Entry::getKey)
                .toList();
    }

    private Map<String, KeyspaceSchema> edited() {
        Map<String, KeyspaceSchema> edited = new TreeMap<>(local.configured());
        edited.entrySet()
                .removeIf(file -> known.of(file.getKey())
                        .filter(definition -> !definition.filed().equals(file.getValue()))
                        .isEmpty());
        return edited;
    }

    /** @param ended runs when nothing more can be done for now */
    void follow(Runnable ended) {
        raiseEach(edited().entrySet().stream().filter(this::raises).toList().iterator(), () -> compare(ended));
    }

    private void raiseEach(Iterator<Map.Entry<String, KeyspaceSchema>> files, Runnable ended) {
        if (!files.hasNext()) {
            ended.run();
            return;
        }
        Map.Entry<String, KeyspaceSchema> file = files.next();
        Runnable others = () -> node.loop().execute(() -> raiseEach(files, ended));
        if (raises(file)) {
            Definition now = known.of(file.getKey()).orElseThrow();
            changes.replace(
                    file.getKey(),
                    now,
                    now.withMaxTtl(file.getValue().maxTtlMillis()),
                    Completion.of(behind -> others.run(), then(others)::onFailure));
        } else {
            others.run();
        }
    }

    private void compare(Runnable ended) {
        Poll.start(node, "", any -> true, answers -> {
            Map<String, KeyspaceSchema> common = edited();
            common.entrySet().removeIf(file -> !isDeclaredAlike(answers, file.getKey(), file.getValue()));
            Runnable keyspaces = () -> followEach(common.entrySet().iterator(), () -> followDefaults(answers, ended));
            if (retention.isEdited()
                    && node.time().isConfirmed()
                    && isCommon(
                            answers, Definitions.RETENTION, RetentionSchedule.PERIODS.encode(retention.configured()))) {
                changes.vote(this::withRetention, ring -> keyspaces.run(), then(keyspaces));
            } else {
                keyspaces.run();
            }
        });
    }

    /** Members may abstain if files declared the keyspace, and the edit does not need it to be empty. */
    private boolean isDeclaredAlike(Poll.Answers answers, String keyspace, KeyspaceSchema file) {
        String name = Definitions.KEYSPACES.nameOf(keyspace);
        Definition now = known.of(keyspace).orElseThrow();
        List<String> alike = List.of(file.text(), ABSTAINS);
        return isCommon(answers, name, file.text())
                || now.filedDefaults().isPresent()
                        && withoutQuorum(now, keyspace, file).terms().takesRecordsOf(now.terms())
                        && allMembers(answers, reply -> reply.configured().containsKey(name))
                        && answers.all().stream()
                                .allMatch(reply ->
                                        alike.contains(reply.configured().getOrDefault(name, ABSTAINS)));
    }

    private boolean isCommon(Poll.Answers answers, String name, String text) {
        return allMembers(answers, reply -> text.equals(reply.configured().get(name)));
    }

    private boolean allMembers(Poll.Answers answers, Predicate<DefinitionsReply> condition) {
        return node.ring().current().orElseThrow().members().stream()
                .allMatch(member -> Optional.ofNullable(answers.byNode().get(member.node()))
                        .filter(condition)
                        .isPresent());
    }

    /** These need no pause, because the files of two nodes may differ in them anyway. */
    private void followDefaults(Poll.Answers answers, Runnable ended) {
        if (withDefaults(node.ring().agreed(), answers).isEmpty()) {
            ended.run();
        } else {
            changes.vote(
                    ring -> Amendment.of(withDefaults(AgreedValues.of(ring), answers)
                            .orElseThrow(() -> new IllegalStateException("Another node was first."))),
                    ring -> ended.run(),
                    then(ended));
        }
    }

    /** Empty if nothing is to be followed. */
    private Optional<AgreedValues> withDefaults(AgreedValues agreed, Poll.Answers answers) {
        AgreedValues values = agreed;
        for (String keyspace : allMembers(answers, any -> true) ? editedDefaults() : List.<String>of()) {
            Optional<Definition> now =
                    Definition.of(agreed, keyspace).filter(it -> it.pause().isEmpty());
            Optional<Map<String, String>> filed = now.flatMap(Definition::filedDefaults);
            Optional<Map<String, String>> common = filed.map(before -> commonDefaults(answers, keyspace, before));
            if (!common.equals(filed)) {
                values = now.orElseThrow().following(common.orElseThrow()).addTo(values, keyspace);
            }
        }
        return values == agreed ? Optional.empty() : Optional.of(values);
    }

    /** The filed values, with each edit that all files have. A node of the last release does not report its own, and so agrees with none. */
    private Map<String, String> commonDefaults(Poll.Answers answers, String keyspace, Map<String, String> filed) {
        List<Map<String, String>> files = answers.all().stream()
                .map(DefinitionsReply::configured)
                .filter(texts -> !texts.getOrDefault(Definitions.KEYSPACES.nameOf(keyspace), ABSTAINS)
                        .equals(ABSTAINS))
                .map(texts -> Optional.ofNullable(texts.get(DEFAULTS + keyspace))
                        .map(Definition.DEFAULTS::decode)
                        .orElse(filed))
                .toList();
        Map<String, String> own = local.defaultsOf(keyspace);
        Map<String, String> common = new TreeMap<>(filed);
        for (String key : KeyspaceKeys.FILE.keys()) {
            if (files.stream().allMatch(file -> Objects.equals(file.get(key), own.get(key)))) {
                common.compute(key, (any, old) -> own.get(key));
            }
        }
        return common;
    }

    private Amendment withRetention(Ring ring) {
        RetentionSchedule now = RetentionSchedule.KEY
                .get(AgreedValues.of(ring))
                .filter(schedule -> !schedule.to().equals(retention.configured()))
                .orElseThrow(() -> new IllegalStateException("Another node has changed tombstone.hours."));
        return Amendment.of(now.towards(retention.configured(), node.time().estimateMillis())
                .addTo(AgreedValues.of(ring)));
    }

    /** One keyspace at a time. One that cannot follow does not hold up the others. */
    private void followEach(Iterator<Map.Entry<String, KeyspaceSchema>> files, Runnable ended) {
        if (!files.hasNext()) {
            ended.run();
            return;
        }
        Map.Entry<String, KeyspaceSchema> file = files.next();
        String keyspace = file.getKey();
        Runnable others = () -> node.loop().execute(() -> followEach(files, ended));
        Runnable quorum = () ->
                changes.vote(ring -> withQuorum(ring, keyspace, file.getValue()), ring -> others.run(), then(others));
        Optional<Definition> now = known.of(keyspace);
        Optional<Definition> next = now.map(definition -> withoutQuorum(definition, keyspace, file.getValue()));
        if (next.map(Definition::terms).equals(now.map(Definition::terms))) {
            quorum.run();
        } else {
            changes.replace(
                    keyspace, now.get(), next.get(), Completion.of(behind -> quorum.run(), then(others)::onFailure));
        }
    }

    /** Takes over the edits apart from N, R and W. Another mode replaces the values that belong to the old one as well. */
    private static Definition withoutQuorum(Definition now, String keyspace, KeyspaceSchema file) {
        List<String> keys =
                file.mode().equals(now.terms().mode()) ? file.differences(now.filed()) : KeyspaceSchema.KEYS;
        Map<String, String> values = now.terms().byKey();
        keys.forEach(key -> values.put(key, file.byKey().get(key)));
        return now.with(
                KeyspaceSchema.of(values).with(now.terms().quorum(keyspace)),
                file.with(now.filed().quorum(keyspace)));
    }

    /** If a command has altered N and the files still have the N from before, their R and W do not apply either. */
    private static Amendment withQuorum(Ring ring, String keyspace, KeyspaceSchema file) {
        Definition now = Definition.of(AgreedValues.of(ring), keyspace)
                .filter(definition ->
                        definition.pause().isEmpty() && !definition.filed().equals(file))
                .filter(definition ->
                        withoutQuorum(definition, keyspace, file).terms().equals(definition.terms()))
                .orElseThrow(() ->
                        DefinitionChanges.refusal(keyspace, "nothing is left to do, or another change came first"));
        if (Movement.of(ring).isPresent()) {
            throw DefinitionChanges.refusal(keyspace, "a topology change is running");
        }
        KeyspaceSchema inForce = now.inForce(ring, keyspace);
        KeyspaceQuorum wanted = file.quorum(keyspace);
        boolean alters = !wanted.equals(now.filed().quorum(keyspace))
                && !wanted.equals(inForce.quorum(keyspace))
                && (file.copies() != now.filed().copies() || file.copies() == inForce.copies());
        return new Amendment(
                now.with(now.terms(), file).addTo(AgreedValues.of(ring), keyspace),
                alters ? List.of(wanted) : List.of());
    }

    /** An edit that is not followed stays a problem of the node, and is tried again. */
    private static Completion<Ring> then(Runnable next) {
        return Completion.of(ring -> next.run(), failure -> {
            LOG.debug("The ring does not follow the files yet: {}", failure.getMessage());
            next.run();
        });
    }
}

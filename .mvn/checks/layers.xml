<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE import-control PUBLIC "-//Checkstyle//DTD ImportControl Configuration 1.4//EN" "https://checkstyle.org/dtds/import_control_1_4.dtd">
<!-- Which packages of Annulus the main sources may import; see docs/ARCHITECTURE.md. The rules of the innermost element come
     first. A local-only rule does not apply to subpackages. -->
<import-control pkg="io\.annulus|org\.agrona|net\.openhft|org\.example" regex="true" strategyOnMismatch="allowed">
  <allow pkg="io\.annulus\.(api|internal|spi|support)" regex="true" />
  <disallow pkg="io.annulus" />

  <subpackage name="api|internal" regex="true">
    <disallow pkg="io\.annulus\.(spi|support)" regex="true" />
  </subpackage>
  <subpackage name="spi">
    <disallow pkg="io.annulus.support" />
  </subpackage>
  <!-- Tests and tools that wire whole nodes. -->
  <subpackage name="itests|benchmarks|rig" regex="true">
    <allow pkg="io.annulus" />
  </subpackage>
  <!-- An example. -->
  <subpackage name="route"><allow pkg="io.annulus.camel" /></subpackage>

  <!-- Modules without layers. -->
  <subpackage name="transport"><allow pkg="io.annulus.transport" /></subpackage>
  <subpackage name="storage"><allow pkg="io.annulus.storage" /></subpackage>
  <subpackage name="runtime"><allow pkg="io.annulus.runtime" /></subpackage>
  <subpackage name="membership"><allow pkg="io.annulus.membership" /></subpackage>
  <subpackage name="versioning"><allow pkg="io.annulus.versioning" /></subpackage>
  <subpackage name="backup"><allow pkg="io.annulus.backup" /></subpackage>
  <subpackage name="regions"><allow pkg="io.annulus.regions" /></subpackage>
  <subpackage name="crdt"><allow pkg="io.annulus.crdt" /></subpackage>
  <subpackage name="isolation"><allow pkg="io.annulus.isolation" /></subpackage>
  <subpackage name="shell"><allow pkg="io.annulus.shell" /></subpackage>
  <subpackage name="monitoring"><allow pkg="io.annulus.monitoring" /></subpackage>
  <subpackage name="health"><allow pkg="io.annulus.health" /></subpackage>
  <subpackage name="dump"><allow pkg="io.annulus.dump" /></subpackage>
  <subpackage name="demo"><allow pkg="io.annulus.demo" /></subpackage>
  <subpackage name="maps"><allow pkg="io.annulus.maps" /></subpackage>
  <subpackage name="json"><allow pkg="io.annulus.json" /></subpackage>
  <subpackage name="jcache">
    <allow pkg="io.annulus.jcache" />
    <!-- In itests/simulation. -->
    <file name="SimulatedHost"><allow pkg="io.annulus.simulator" /></file>
  </subpackage>
  <subpackage name="resp"><allow pkg="io.annulus.resp" /></subpackage>
  <subpackage name="lua"><allow pkg="io.annulus.lua" /></subpackage>
  <subpackage name="camel"><allow pkg="io.annulus.camel" /></subpackage>
  <subpackage name="simulator"><allow pkg="io.annulus.simulator" /></subpackage>
  <subpackage name="http"><allow pkg="io\.annulus\.(http|monitoring)" regex="true" /></subpackage>
  <subpackage name="spring"><allow pkg="io\.annulus\.(spring|embedded|jcache)" regex="true" /></subpackage>
  <subpackage name="checkers"><allow pkg="io\.annulus\.(checkers|simulator)" regex="true" /></subpackage>
  <subpackage name="testkit">
    <allow pkg="io\.annulus\.(testkit|simulator|maps|membership|regions|repair|replication|ring|runtime|versioning)" regex="true" />
  </subpackage>
  <subpackage name="embedded">
    <allow pkg="io\.annulus\.(embedded|maps|membership|regions|repair|replication|ring|runtime|versioning|backup|storage|transport|monitoring|shell)" regex="true" />
  </subpackage>
  <subpackage name="launcher">
    <allow pkg="io\.annulus\.(launcher|embedded)" regex="true" />
    <!-- In benchmarks. -->
    <file name="NodeArguments|NodeMain" regex="true"><allow pkg="io.annulus.rig" /></file>
  </subpackage>
  <subpackage name="exam"><allow pkg="io.annulus.exam" /></subpackage>

  <!-- placement, then vote, then state, then history, then service, then topology -->
  <subpackage name="ring">
    <allow pkg="io.annulus.ring" local-only="true" />
    <allow class="io\.annulus\.ring\.(RingConfig|DisposableConfig)(\..+)?" regex="true" />
    <subpackage name="osgi"><allow pkg="io.annulus.ring" /></subpackage>
    <subpackage name="placement"><allow pkg="io.annulus.ring.placement" /></subpackage>
    <subpackage name="vote"><allow pkg="io\.annulus\.ring\.(placement|vote)" regex="true" /></subpackage>
    <subpackage name="state"><allow pkg="io\.annulus\.ring\.(placement|vote|state)" regex="true" /></subpackage>
    <subpackage name="history"><allow pkg="io\.annulus\.ring\.(placement|vote|state|history)" regex="true" /></subpackage>
    <subpackage name="service"><allow pkg="io\.annulus\.ring\.(placement|vote|state|history|service)" regex="true" /></subpackage>
    <subpackage name="topology"><allow pkg="io\.annulus\.ring\.(placement|vote|state|history|service|topology)" regex="true" /></subpackage>
  </subpackage>

  <!-- sync, then streaming, then antientropy, then corruption, then cleanup -->
  <subpackage name="repair">
    <allow pkg="io.annulus.repair" local-only="true" />
    <allow class="io\.annulus\.repair\.(RepairConfig|RepairEnvironment)(\..+)?" regex="true" />
    <subpackage name="osgi"><allow pkg="io.annulus.repair" /></subpackage>
    <subpackage name="sync"><allow pkg="io.annulus.repair.sync" /></subpackage>
    <subpackage name="streaming"><allow pkg="io\.annulus\.repair\.(sync|streaming)" regex="true" /></subpackage>
    <subpackage name="antientropy"><allow pkg="io\.annulus\.repair\.(sync|streaming|antientropy)" regex="true" /></subpackage>
    <subpackage name="corruption"><allow pkg="io\.annulus\.repair\.(sync|streaming|antientropy|corruption)" regex="true" /></subpackage>
    <subpackage name="cleanup"><allow pkg="io\.annulus\.repair\.(sync|streaming|antientropy|corruption|cleanup)" regex="true" /></subpackage>
  </subpackage>

  <!-- node, then replica, then quorum, then consensus, then purge, then handoff, then schema, then keyspace, then admin -->
  <subpackage name="replication">
    <allow pkg="io.annulus.replication" local-only="true" />
    <allow pkg="io.annulus.crdt" />
    <allow class="io\.annulus\.replication\.(ReplicationConfig|TombstoneConfig)(\..+)?" regex="true" />
    <subpackage name="osgi"><allow pkg="io.annulus.replication" /></subpackage>
    <subpackage name="node">
      <subpackage name="load"><allow pkg="io.annulus.replication.node.load" /></subpackage>
      <subpackage name="context"><allow pkg="io\.annulus\.replication\.node\.(load|context)" regex="true" /></subpackage>
      <subpackage name="client"><allow pkg="io\.annulus\.replication\.node\.(load|client)" regex="true" /></subpackage>
      <subpackage name="space"><allow pkg="io\.annulus\.replication\.node\.(load|context|client|space)" regex="true" /></subpackage>
    </subpackage>
    <subpackage name="replica">
      <allow pkg="io.annulus.replication.node" />
      <allow class="io\.annulus\.replication\.replica\.[A-Z].*" regex="true" local-only="true" />
      <allow pkg="io\.annulus\.replication\.replica\.(fence|hint|journal)" regex="true" local-only="true" />
      <subpackage name="fence"><allow pkg="io.annulus.replication.replica.fence" /></subpackage>
      <subpackage name="hint"><allow pkg="io\.annulus\.replication\.replica\.(fence|hint)" regex="true" /></subpackage>
      <subpackage name="journal"><allow pkg="io\.annulus\.replication\.replica\.(fence|journal)" regex="true" /></subpackage>
      <subpackage name="truncate"><allow pkg="io\.annulus\.replication\.replica\.(fence|hint|journal|truncate)" regex="true" /></subpackage>
    </subpackage>
    <subpackage name="quorum">
      <allow pkg="io\.annulus\.replication\.(node|replica)" regex="true" />
      <allow class="io\.annulus\.replication\.quorum\.[A-Z].*" regex="true" local-only="true" />
      <subpackage name="read"><allow pkg="io.annulus.replication.quorum.read" /><allow class="io\.annulus\.replication\.quorum\.[A-Z].*" regex="true" /></subpackage>
      <subpackage name="write"><allow pkg="io\.annulus\.replication\.quorum\.(read|write)" regex="true" /><allow class="io\.annulus\.replication\.quorum\.[A-Z].*" regex="true" /></subpackage>
      <subpackage name="outcome"><allow pkg="io\.annulus\.replication\.quorum\.(read|write|outcome)" regex="true" /><allow class="io\.annulus\.replication\.quorum\.[A-Z].*" regex="true" /></subpackage>
    </subpackage>
    <subpackage name="consensus">
      <allow pkg="io\.annulus\.replication\.(node|replica|quorum)" regex="true" />
      <subpackage name="lease"><allow pkg="io.annulus.replication.consensus.lease" /></subpackage>
      <subpackage name="expiry"><allow pkg="io\.annulus\.replication\.consensus\.(lease|expiry)" regex="true" /></subpackage>
      <subpackage name="cas"><allow pkg="io\.annulus\.replication\.consensus\.(lease|expiry|cas)" regex="true" /></subpackage>
    </subpackage>
    <subpackage name="purge">
      <allow pkg="io\.annulus\.replication\.(node|replica|quorum|consensus)" regex="true" />
      <subpackage name="tombstone"><allow pkg="io.annulus.replication.purge.tombstone" /></subpackage>
      <subpackage name="retire"><allow pkg="io\.annulus\.replication\.purge\.(tombstone|retire)" regex="true" /></subpackage>
    </subpackage>
    <subpackage name="handoff">
      <allow pkg="io\.annulus\.replication\.(node|replica|quorum|consensus|purge)" regex="true" />
      <allow class="io\.annulus\.replication\.handoff\.[A-Z].*" regex="true" local-only="true" />
      <subpackage name="catchup"><allow pkg="io.annulus.replication.handoff.catchup" /></subpackage>
    </subpackage>
    <subpackage name="schema"><allow pkg="io\.annulus\.replication\.(node|replica|quorum|consensus|purge|handoff|schema)" regex="true" /></subpackage>
    <subpackage name="keyspace">
      <allow pkg="io\.annulus\.replication\.(node|replica|quorum|consensus|purge|handoff|schema)" regex="true" />
      <allow class="io\.annulus\.replication\.keyspace\.[A-Z].*" regex="true" local-only="true" />
      <allow pkg="io\.annulus\.replication\.keyspace\.(operation|update|scan|bulk|keys|feed)" regex="true" local-only="true" />
      <subpackage name="operation"><allow pkg="io.annulus.replication.keyspace.operation" /></subpackage>
      <subpackage name="update"><allow pkg="io\.annulus\.replication\.keyspace\.(operation|update)" regex="true" /></subpackage>
      <subpackage name="scan"><allow pkg="io\.annulus\.replication\.keyspace\.(operation|update|scan)" regex="true" /></subpackage>
      <subpackage name="bulk"><allow pkg="io\.annulus\.replication\.keyspace\.(operation|update|scan|bulk)" regex="true" /></subpackage>
      <subpackage name="keys"><allow pkg="io\.annulus\.replication\.keyspace\.(operation|update|scan|bulk|keys)" regex="true" /></subpackage>
      <subpackage name="feed"><allow pkg="io\.annulus\.replication\.keyspace\.(operation|update|scan|bulk|keys|feed)" regex="true" /></subpackage>
    </subpackage>
    <subpackage name="admin">
      <allow pkg="io\.annulus\.replication\.(node|replica|quorum|consensus|purge|handoff|schema|keyspace)" regex="true" />
      <allow class="io\.annulus\.replication\.admin\.[A-Z].*" regex="true" local-only="true" />
      <allow pkg="io.annulus.replication.admin.health" local-only="true" />
      <subpackage name="health"><allow pkg="io.annulus.replication.admin.health" /></subpackage>
      <subpackage name="region"><allow pkg="io\.annulus\.replication\.admin\.(health|region)" regex="true" /></subpackage>
    </subpackage>
  </subpackage>
</import-control>

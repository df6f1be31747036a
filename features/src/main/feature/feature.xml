<?xml version="1.0" encoding="UTF-8"?>
<!-- The build fills each empty config element from the declarations in annulus-support. Karaf writes a file only where there
     is none, and leaves it when the feature is uninstalled. -->
<features xmlns="http://karaf.apache.org/xmlns/features/v1.6.0" name="annulus-${project.version}">
  <feature name="annulus-api" version="${project.version}" description="The Annulus API: all that a client bundle needs">
    <bundle start-level="40">mvn:io.annulus/annulus-api/${project.version}</bundle>
  </feature>
  <feature name="annulus-core" version="${project.version}" description="An Annulus node without configuration files and shell commands">
    <!-- Consumers are started later, at level 80, and so stopped earlier. -->
    <feature dependency="true">scr</feature>
    <feature version="${project.version}">annulus-api</feature>
    <bundle start-level="40">mvn:io.annulus/annulus-spi/${project.version}</bundle>
    <bundle start-level="40">mvn:io.annulus/annulus-runtime/${project.version}</bundle>
    <bundle start-level="40">mvn:io.annulus/annulus-versioning/${project.version}</bundle>
    <bundle start-level="40">mvn:io.annulus/annulus-membership/${project.version}</bundle>
    <bundle start-level="40">mvn:io.annulus/annulus-ring/${project.version}</bundle>
    <bundle start-level="40">mvn:io.annulus/annulus-aeron-transport/${project.version}</bundle>
    <bundle start-level="40">mvn:io.annulus/annulus-storage-engine/${project.version}</bundle>
    <bundle start-level="40">mvn:io.annulus/annulus-replication/${project.version}</bundle>
    <bundle start-level="40">mvn:io.annulus/annulus-repair/${project.version}</bundle>
    <bundle start-level="40">mvn:io.annulus/annulus-backup/${project.version}</bundle>
    <bundle start-level="40">mvn:io.annulus/annulus-maps/${project.version}</bundle>
    <capability>annulus-core;version:Version=0.1.0</capability>
  </feature>
  <feature name="annulus-watch" version="${project.version}" description="Health, events and JMX for an Annulus node">
    <feature>eventadmin</feature>
    <feature version="${project.version}">annulus-core</feature>
    <config name="jmx.acl.io.annulus">
# Roles for the Annulus MBeans: viewer reads attributes, and admin invokes operations.

list* = viewer
get* = viewer
is* = viewer
* = admin
    </config>
    <bundle>mvn:io.annulus/annulus-watch/${project.version}</bundle>
  </feature>
  <feature name="annulus" version="${project.version}" description="An Annulus node with its configuration files and shell commands">
    <details>A distributed key-value store in this Karaf. The first commands to type:
  kv:put greeting hello
  kv:get greeting
  kv:status
etc/annulus.node.cfg configures this node, and each etc/annulus.keyspace-NAME.cfg defines a keyspace. kv:doctor diagnoses problems.
The feature annulus-demo starts a trial cluster on this machine.</details>
    <feature dependency="true">shell</feature>
    <feature version="${project.version}">annulus-watch</feature>
    <config name="annulus.node"/>
    <config name="annulus.storage"/>
    <config name="annulus.transport"/>
    <config name="annulus.membership"/>
    <config name="annulus.ring"/>
    <config name="annulus.replication"/>
    <config name="annulus.repair"/>
    <config name="annulus.backup"/>
    <config name="annulus.keyspace-default"/>
    <config name="annulus.client-default"/>
    <config name="org.apache.karaf.command.acl.kv">
# Roles for the kv commands. Commands that show or change data need admin. Users without the role do not see a command.

status = viewer, manager, admin
info = viewer, manager, admin
top = viewer, manager, admin
stages = viewer, manager, admin
members = viewer, manager, admin
keyspace-stats = viewer, manager, admin
ring = viewer, manager, admin
keyspaces = viewer, manager, admin
jobs = viewer, manager, admin
hints = viewer, manager, admin
net = viewer, manager, admin
latency = viewer, manager, admin
clients = viewer, manager, admin
events = viewer, manager, admin
doctor = viewer, manager, admin
storage = viewer, manager, admin
tombstones = viewer, manager, admin
regions = viewer, manager, admin
leases = manager, admin
flush = manager, admin
demo = admin
set = admin
snapshot = admin
restore = admin
repair = admin
scrub = admin
cluster-key = admin
verify = admin
drain = admin
maintenance = admin
upgrade = admin
recover = admin
plan = admin
join = admin
decommission = admin
replace = admin
remove = admin
weight = admin
keyspace-alter = admin
commit = admin
job = admin
endpoints = admin
explain = admin
outcome = admin
get = admin
put = admin
delete = admin
keys = admin
count = admin
hot-keys = admin
watch = admin
export = admin
export-verify = admin
backup = admin
import = admin
truncate = admin
keyspace-create = admin
keyspace-drop = admin
keyspace-set = admin
region = admin
    </config>
    <bundle>mvn:io.annulus/annulus-shell/${project.version}</bundle>
    <conditional>
      <condition>diagnostic</condition>
      <bundle>mvn:io.annulus/annulus-dump/${project.version}</bundle>
    </conditional>
  </feature>
  <!-- The distribution replaces this feature by name and version. The version is fixed, so that the replacement survives an upgrade. -->
  <feature name="annulus-http-server" version="1.0.0" hidden="true" description="The web server for annulus-http">
    <!-- Not a mere dependency: nothing of ours needs the bundle that finds servlets, and Karaf would leave it out. -->
    <feature>http-whiteboard</feature>
  </feature>
  <feature name="annulus-http" version="${project.version}" description="Status page, Prometheus metrics and health probes of an Annulus node over HTTP">
    <details>Served at port 8181 unless configured: the page /annulus/, and /annulus/metrics, /annulus/health/live and /annulus/health/ready.</details>
    <feature version="1.0.0">annulus-http-server</feature>
    <feature version="${project.version}">annulus-watch</feature>
    <config name="annulus.http"/>
    <bundle dependency="true">mvn:com.fasterxml.jackson.core/jackson-core/${jackson.version}</bundle>
    <bundle dependency="true">mvn:com.fasterxml.jackson.jr/jackson-jr-objects/${jackson.version}</bundle>
    <bundle>mvn:io.annulus/annulus-http/${project.version}</bundle>
  </feature>
  <feature name="annulus-health" version="${project.version}" description="Felix health checks for an Annulus node">
    <details>Served by Karaf's HTTP service, at port 8181 unless configured: /system/health?tags=kv runs all Annulus checks; the tags liveness and readiness select one each.</details>
    <feature>http</feature>
    <feature version="${project.version}">annulus-watch</feature>
    <config name="org.apache.felix.hc.core.impl.servlet.HealthCheckExecutorServlet-annulus">
# The path of the Felix health checks, including those of other bundles.

servletPath = /system/health

# With more than one format, Karaf's web server refuses the extra paths that Felix registers, and logs errors.
format = json
allowed.formats = json

# In milliseconds. A check waits 5 seconds for a stalled event loop before it fails.
timeout = 6000
    </config>
    <bundle>mvn:org.apache.felix/org.apache.felix.healthcheck.api/${felix.healthcheck.api.version}</bundle>
    <bundle>mvn:org.apache.felix/org.apache.felix.healthcheck.core/${felix.healthcheck.core.version}</bundle>
    <bundle>mvn:io.annulus/annulus-health/${project.version}</bundle>
  </feature>
  <feature name="annulus-json" version="${project.version}" description="JSON codecs for typed maps, with Jackson">
    <feature version="${project.version}">annulus-api</feature>
    <bundle dependency="true">mvn:com.fasterxml.jackson.core/jackson-annotations/${jackson.annotations.version}</bundle>
    <bundle dependency="true">mvn:com.fasterxml.jackson.core/jackson-core/${jackson.version}</bundle>
    <bundle dependency="true">mvn:com.fasterxml.jackson.core/jackson-databind/${jackson.version}</bundle>
    <bundle dependency="true">mvn:com.fasterxml.jackson.datatype/jackson-datatype-jdk8/${jackson.version}</bundle>
    <bundle dependency="true">mvn:com.fasterxml.jackson.datatype/jackson-datatype-jsr310/${jackson.version}</bundle>
    <bundle>mvn:io.annulus/annulus-json/${project.version}</bundle>
  </feature>

  <feature name="annulus-jcache" version="${project.version}" description="A JCache (JSR 107) provider on the keyspace jcache">
    <feature version="${project.version}">annulus</feature>
    <config name="annulus.keyspace-jcache">
# JCache needs atomic operations on a key. annulus.keyspace-default.cfg describes the other settings.
mode = linearizable
    </config>
    <bundle dependency="true">mvn:javax.cache/cache-api/${jcache.version}</bundle>
    <bundle>mvn:io.annulus/annulus-jcache/${project.version}</bundle>
  </feature>

  <feature name="annulus-camel" version="${project.version}" description="Leader election and repositories for Camel, on the keyspace camel">
    <details>Install camel-core or camel-master of camel-karaf first, in the version that you use.</details>
    <feature version="${project.version}">annulus</feature>
    <config name="annulus.keyspace-camel">
# Leases and repositories need atomic operations on a key. annulus.keyspace-default.cfg describes the other settings.
mode = linearizable
    </config>
    <bundle>mvn:io.annulus/annulus-camel/${project.version}</bundle>
  </feature>

  <feature name="annulus-regions" version="${project.version}" description="Replication between regions, each of which is an Annulus ring">
    <details>Install it on every node. kv:region adds a link to another region, and kv:regions shows the links.</details>
    <feature version="${project.version}">annulus</feature>
    <config name="annulus.regions"/>
    <bundle start-level="40">mvn:io.annulus/annulus-regions/${project.version}</bundle>
  </feature>

  <feature name="annulus-resp" version="${project.version}" description="A port for Redis clients, with a subset of the commands for keys">
    <details>The port stays closed until it is set in etc/annulus.resp.cfg.</details>
    <feature version="${project.version}">annulus</feature>
    <config name="annulus.resp"/>
    <bundle>mvn:io.annulus/annulus-resp/${project.version}</bundle>
  </feature>

  <feature name="annulus-lua" version="${project.version}" description="Lua scripts on one key, for the Redis port">
    <feature version="${project.version}">annulus-resp</feature>
    <bundle>mvn:io.annulus/annulus-lua/${project.version}</bundle>
  </feature>

  <feature name="annulus-demo" version="${project.version}" description="The command kv:demo: a trial Annulus cluster on this machine">
    <details>Each node runs in its own Karaf instance. The node of this Karaf does not take part. Commands:
  kv:demo 3
  kv:demo kill 2
  kv:demo stop</details>
    <feature dependency="true">instance</feature>
    <feature dependency="true">ssh</feature>
    <feature version="${project.version}">annulus</feature>
    <bundle>mvn:io.annulus/annulus-demo/${project.version}</bundle>
  </feature>
</features>

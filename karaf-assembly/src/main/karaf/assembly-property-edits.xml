<?xml version="1.0" encoding="UTF-8"?>
<!-- What differs from Karaf's own files of configuration. -->
<property-edits xmlns="http://karaf.apache.org/tools/property-edits/1.0.0">
  <edits>
    <edit>
      <!-- The console is for people on this machine; Karaf's own default is 0.0.0.0. -->
      <file>org.apache.karaf.shell.cfg</file>
      <operation>put</operation>
      <key>sshHost</key>
      <value>127.0.0.1</value>
    </edit>
    <edit>
      <!-- Files are not copied over the console's connection. -->
      <file>org.apache.karaf.shell.cfg</file>
      <operation>put</operation>
      <key>sftpEnabled</key>
      <value>false</value>
    </edit>
    <edit>
      <!-- The console starts when all of its commands are there, so that lines from a pipe find them. -->
      <file>config.properties</file>
      <operation>put</operation>
      <key>karaf.delay.console</key>
      <value>true</value>
    </edit>
    <edit>
      <!-- HTTP listens here until the bundle annulus-watch supplies the node's address. Pax Web's own default is 0.0.0.0. -->
      <file>config.properties</file>
      <operation>put</operation>
      <key>org.ops4j.pax.web.listening.addresses</key>
      <value>127.0.0.1</value>
    </edit>
    <edit>
      <file>config.properties</file>
      <operation>put</operation>
      <key>annulus.http.follow.node</key>
      <value>true</value>
    </edit>
    <edit>
      <!-- annulus-http uses the JDK's HTTP server unless Pax Web is installed. -->
      <file>config.properties</file>
      <operation>put</operation>
      <key>annulus.http.builtin</key>
      <value>true</value>
    </edit>
    <edit>
      <!-- That server takes these settings only from system properties. -->
      <file>system.properties</file>
      <operation>put</operation>
      <key>jdk.httpserver.maxConnections</key>
      <value>4096</value>
    </edit>
    <edit>
      <file>system.properties</file>
      <operation>put</operation>
      <key>sun.net.httpserver.maxReqHeaderSize</key>
      <value>32768</value>
    </edit>
    <edit>
      <file>system.properties</file>
      <operation>put</operation>
      <key>sun.net.httpserver.nodelay</key>
      <value>true</value>
    </edit>
    <edit>
      <!-- See annulus.init.script. -->
      <file>system.properties</file>
      <operation>put</operation>
      <key>karaf.shell.init.script</key>
      <value>annulus.init.script,shell.init.script,scripts/*.script</value>
    </edit>
    <edit>
      <!-- Commands that Karaf leaves open to every role, although they read or write files or install code. -->
      <file>org.apache.karaf.command.acl.config.cfg</file>
      <operation>put</operation>
      <key>install</key>
      <value>admin</value>
    </edit>
    <edit>
      <file>org.apache.karaf.command.acl.feature.cfg</file>
      <operation>put</operation>
      <key>repo-add</key>
      <value>admin</value>
    </edit>
    <edit>
      <file>org.apache.karaf.command.acl.feature.cfg</file>
      <operation>put</operation>
      <key>repo-remove</key>
      <value>admin</value>
    </edit>
    <edit>
      <file>org.apache.karaf.command.acl.feature.cfg</file>
      <operation>put</operation>
      <key>repo-refresh</key>
      <value>admin</value>
    </edit>
    <edit>
      <file>org.apache.karaf.command.acl.feature.cfg</file>
      <operation>put</operation>
      <key>requirement-*</key>
      <value>admin</value>
    </edit>
    <edit>
      <file>org.apache.karaf.command.acl.feature.cfg</file>
      <operation>put</operation>
      <key>refresh</key>
      <value>admin</value>
    </edit>
    <edit>
      <file>org.apache.karaf.command.acl.feature.cfg</file>
      <operation>put</operation>
      <key>export-bundles</key>
      <value>admin</value>
    </edit>
    <edit>
      <file>org.apache.karaf.command.acl.system.cfg</file>
      <operation>put</operation>
      <key>framework</key>
      <value>admin</value>
    </edit>
    <edit>
      <file>org.apache.karaf.command.acl.system.cfg</file>
      <operation>put</operation>
      <key>name</key>
      <value>admin</value>
    </edit>
    <edit>
      <!-- Includes jaas:sudo, which runs a command as another user without a password. -->
      <file>org.apache.karaf.command.acl.jaas.cfg</file>
      <operation>put</operation>
      <key>*</key>
      <value>admin</value>
    </edit>
    <edit>
      <file>org.apache.karaf.command.acl.jaas.cfg</file>
      <operation>put</operation>
      <key>whoami</key>
      <value>viewer, manager, admin</value>
    </edit>
    <edit>
      <!-- For commands without a rule. The configuration, service properties, log and events can hold values and passwords. -->
      <file>system.properties</file>
      <operation>put</operation>
      <key>karaf.secured.command.compulsory.roles</key>
      <value>manager,admin</value>
    </edit>
    <edit>
      <!-- What a viewer may see of Karaf. -->
      <file>org.apache.karaf.command.acl.bundle.cfg</file>
      <operation>put</operation>
      <key>list</key>
      <value>viewer, manager, admin</value>
    </edit>
    <edit>
      <file>org.apache.karaf.command.acl.bundle.cfg</file>
      <operation>put</operation>
      <key>status</key>
      <value>viewer, manager, admin</value>
    </edit>
    <edit>
      <file>org.apache.karaf.command.acl.bundle.cfg</file>
      <operation>put</operation>
      <key>headers</key>
      <value>viewer, manager, admin</value>
    </edit>
    <edit>
      <file>org.apache.karaf.command.acl.feature.cfg</file>
      <operation>put</operation>
      <key>list</key>
      <value>viewer, manager, admin</value>
    </edit>
    <edit>
      <file>org.apache.karaf.command.acl.feature.cfg</file>
      <operation>put</operation>
      <key>status</key>
      <value>viewer, manager, admin</value>
    </edit>
    <edit>
      <file>org.apache.karaf.command.acl.system.cfg</file>
      <operation>put</operation>
      <key>version</key>
      <value>viewer, manager, admin</value>
    </edit>
    <edit>
      <!-- A failed command's error, which the console shows, can quote a value. -->
      <file>org.ops4j.pax.logging.cfg</file>
      <operation>put</operation>
      <key>log4j2.logger.typed.name</key>
      <value>org.apache.karaf.shell.support.ShellUtil</value>
    </edit>
    <edit>
      <file>org.ops4j.pax.logging.cfg</file>
      <operation>put</operation>
      <key>log4j2.logger.typed.level</key>
      <value>OFF</value>
    </edit>
    <edit>
      <!-- At DEBUG, this logs every command line. -->
      <file>org.ops4j.pax.logging.cfg</file>
      <operation>put</operation>
      <key>log4j2.logger.commands.name</key>
      <value>org.apache.karaf.shell.impl.console.osgi.LoggingCommandSessionListener</value>
    </edit>
    <edit>
      <file>org.ops4j.pax.logging.cfg</file>
      <operation>put</operation>
      <key>log4j2.logger.commands.level</key>
      <value>INFO</value>
    </edit>
  </edits>
</property-edits>

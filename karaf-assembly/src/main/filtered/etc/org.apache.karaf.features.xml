<?xml version="1.0" encoding="UTF-8"?>
<!-- How the distribution changes features. The build and the running Karaf both apply it. -->
<featuresProcessing xmlns="http://karaf.apache.org/xmlns/features-processing/v1.0.0" xmlns:f="http://karaf.apache.org/xmlns/features/v1.6.0">
  <!-- The versions that Karaf names have security advisories. -->
  <bundleReplacements>
    <bundle mode="maven" originalUri="mvn:org.bouncycastle/bcprov-jdk18on/[1,${bouncycastle.version})"
            replacement="mvn:org.bouncycastle/bcprov-jdk18on/${bouncycastle.version}"/>
    <bundle mode="maven" originalUri="mvn:org.bouncycastle/bcutil-jdk18on/[1,${bouncycastle.version})"
            replacement="mvn:org.bouncycastle/bcutil-jdk18on/${bouncycastle.version}"/>
    <bundle mode="maven" originalUri="mvn:org.bouncycastle/bcpkix-jdk18on/[1,${bouncycastle.version})"
            replacement="mvn:org.bouncycastle/bcpkix-jdk18on/${bouncycastle.version}"/>
    <bundle mode="maven" originalUri="mvn:org.apache.sshd/sshd-osgi/[2,${sshd.version})"
            replacement="mvn:org.apache.sshd/sshd-osgi/${sshd.version}"/>
    <bundle mode="maven" originalUri="mvn:org.apache.sshd/sshd-scp/[2,${sshd.version})"
            replacement="mvn:org.apache.sshd/sshd-scp/${sshd.version}"/>
    <bundle mode="maven" originalUri="mvn:org.apache.sshd/sshd-sftp/[2,${sshd.version})"
            replacement="mvn:org.apache.sshd/sshd-sftp/${sshd.version}"/>
    <bundle mode="maven" originalUri="mvn:org.ops4j.pax.logging/pax-logging-api/[2,${pax-logging.version})"
            replacement="mvn:org.ops4j.pax.logging/pax-logging-api/${pax-logging.version}"/>
    <bundle mode="maven" originalUri="mvn:org.ops4j.pax.logging/pax-logging-log4j2/[2,${pax-logging.version})"
            replacement="mvn:org.ops4j.pax.logging/pax-logging-log4j2/${pax-logging.version}"/>
    <bundle mode="maven" originalUri="mvn:org.jline/jline/[3,${jline.version})"
            replacement="mvn:org.jline/jline/${jline.version}"/>
  </bundleReplacements>
  <featureReplacements>
    <!-- annulus-http uses its built-in server instead of Pax Web and Jetty. Its bundle still imports the Servlet API. -->
    <replacement mode="replace">
      <feature name="annulus-http-server" version="1.0.0" hidden="true">
        <f:bundle start-level="30">mvn:jakarta.servlet/jakarta.servlet-api/4.0.4</f:bundle>
      </feature>
    </replacement>
    <!-- If another feature installs Pax Web, it takes over the port, and needs the whiteboard to find the Annulus routes. -->
    <replacement mode="merge">
      <feature name="pax-web-core" version="${pax-web.version}">
        <f:bundle start-level="30">mvn:org.ops4j.pax.web/pax-web-extender-whiteboard/${pax-web.version}</f:bundle>
      </feature>
    </replacement>
  </featureReplacements>
</featuresProcessing>

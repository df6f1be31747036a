<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE import-control PUBLIC "-//Checkstyle//DTD ImportControl Configuration 1.4//EN" "https://checkstyle.org/dtds/import_control_1_4.dtd">
<!-- Cores are plain Java: OSGi's services, framework and trackers are seen only in packages named osgi and in tests
     that run inside Karaf. org.osgi.annotation is allowed everywhere: it leaves nothing to link to. The other two roots
     hold what stands in for classes of libraries. -->
<import-control pkg="io\.annulus|org\.agrona|net\.openhft|org\.example" regex="true" strategyOnMismatch="allowed">
  <disallow pkg="org\.osgi\.(service|framework|util)" regex="true" />
  <subpackage name="itests\.karaf" regex="true">
    <allow pkg="org.osgi" />
  </subpackage>
  <!-- The examples are bundles of consumers. -->
  <subpackage name="visits|cart|sessions|job|route" regex="true">
    <allow pkg="org.osgi" />
  </subpackage>
  <subpackage name="([a-z]+\.)*osgi" regex="true">
    <allow pkg="org.osgi" />
  </subpackage>
</import-control>

<?xml version="1.0" encoding="UTF-8"?>
<features xmlns="http://karaf.apache.org/xmlns/features/v1.6.0" name="annulus-exam">
  <feature name="annulus-exam" version="${project.version}" description="Starts the peers of a test, and answers its calls in each of them">
    <bundle>mvn:io.annulus/annulus-pax-exam/${project.version}</bundle>
  </feature>
</features>

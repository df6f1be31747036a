<?xml version="1.0" encoding="UTF-8"?>
<features xmlns="http://karaf.apache.org/xmlns/features/v1.6.0" name="annulus-examples-${project.version}">
  <repository>mvn:io.annulus/annulus-features/${project.version}/xml/features</repository>
  <feature name="example-page-views" version="${project.version}" description="Example: a counter of page views">
    <details>Try it: visits:view /index</details>
    <feature>annulus</feature>
    <bundle>mvn:io.annulus.examples/page-views/${project.version}</bundle>
  </feature>
  <feature name="example-shopping-cart" version="${project.version}" description="Example: a shopping cart that loses nothing">
    <details>Try it: cart:set ada milk 2</details>
    <feature>annulus</feature>
    <bundle>mvn:io.annulus.examples/shopping-cart/${project.version}</bundle>
  </feature>
  <feature name="example-sessions" version="${project.version}" description="Example: sessions that end by themselves">
    <details>Try it: session:begin ada 20, and session:user with the name that it prints</details>
    <feature>annulus</feature>
    <bundle>mvn:io.annulus.examples/sessions/${project.version}</bundle>
  </feature>
  <feature name="example-single-job" version="${project.version}" description="Example: a job that runs on one node of the cluster">
    <details>Try it: job:where</details>
    <feature>annulus</feature>
    <bundle>mvn:io.annulus.examples/single-job/${project.version}</bundle>
  </feature>
</features>

<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- For main and test sources. There is no suppression filter, and none may be added: where a rule is wrong, change the rule. -->
<module name="Checker">
  <property name="charset" value="UTF-8" />
  <property name="severity" value="error" />
  <property name="fileExtensions" value="java" />

  <module name="FileLength">
    <property name="max" value="500" />
  </module>

  <module name="TreeWalker">
    <module name="MethodLength">
      <property name="max" value="70" />
    </module>
    <module name="ParameterNumber">
      <property name="max" value="7" />
      <property name="tokens" value="METHOD_DEF, CTOR_DEF" />
      <property name="ignoreOverriddenMethods" value="true" />
    </module>
    <!-- A record is a value: its components are named where they are read. -->
    <module name="RecordComponentNumber">
      <property name="max" value="10" />
    </module>
    <module name="AvoidStarImport" />
    <module name="UnusedImports" />
    <module name="OneTopLevelClass" />
    <module name="OuterTypeFilename" />
    <module name="RegexpSinglelineJava">
      <property name="id" value="noSuppressions" />
      <!-- The one exception is Casts.JSR_107: CacheManager.getCache(String) cannot be implemented without an unchecked cast. -->
      <property name="format" value="@(java\.lang\.)?SuppressWarnings\b(?!\(JSR_107\))" />
      <property name="ignoreComments" value="true" />
      <property name="message" value="Fix warnings instead of suppressing them." />
    </module>
    <module name="ImportControl">
      <property name="file" value="${annulus.checks}/import-control.xml" />
    </module>
  </module>
</module>

<?xml version="1.0" encoding="UTF-8"?>
<!-- Lays out the Java libraries as a Maven repository, which the package contains as clients/maven. The deploy plugin
     would do the same, but refuses to run offline. dist/pom.xml passes root, version, timestamp and out. -->
<project default="repository">
  <property name="group" location="${out}/io/tallystick"/>

  <macrodef name="pom">
    <attribute name="folder"/>
    <attribute name="id"/>
    <sequential>
      <copy file="${root}/@{folder}/pom.xml" tofile="${group}/@{id}/${version}/@{id}-${version}.pom"/>
    </sequential>
  </macrodef>

  <macrodef name="library">
    <attribute name="folder"/>
    <attribute name="id"/>
    <sequential>
      <pom folder="@{folder}" id="@{id}"/>
      <copy file="${root}/@{folder}/target/@{id}-${version}.jar" todir="${group}/@{id}/${version}"/>
      <jar basedir="${root}/@{folder}/src/main/java" destfile="${group}/@{id}/${version}/@{id}-${version}-sources.jar"
           modificationtime="${timestamp}"/>
    </sequential>
  </macrodef>

  <target name="libraries">
    <delete dir="${out}"/>
    <pom folder="." id="tallystick"/>
    <pom folder="clients" id="tallystick-clients"/>
    <pom folder="engine" id="tallystick-engine"/>
    <pom folder="support" id="tallystick-support"/>
    <library folder="clients/java" id="tallystick-client"/>
    <library folder="engine/protocol" id="tallystick-protocol"/>
    <library folder="support/base" id="tallystick-base"/>
    <!-- The toolkit and its further dependencies. -->
    <library folder="clients/toolkit" id="tallystick-toolkit"/>
    <library folder="engine/batches" id="tallystick-batches"/>
    <library folder="engine/ledger" id="tallystick-ledger"/>
    <library folder="engine/transparency" id="tallystick-transparency"/>
    <library folder="support/tables" id="tallystick-tables"/>
    <library folder="support/charts" id="tallystick-charts"/>
  </target>

  <!-- One set of pages for the client and the two modules whose types its methods use. An index would bundle jQuery. -->
  <target name="javadoc" unless="${archives.skip}">
    <delete dir="${out}-javadoc"/>
    <javadoc destdir="${out}-javadoc" access="public" encoding="UTF-8" windowtitle="Tallystick Java client ${version}"
             noindex="true" failonerror="true" additionalparam="-quiet -notimestamp -Xdoclint:none -J-XX:TieredStopAtLevel=1">
      <packageset dir="${root}/clients/java/src/main/java"/>
      <packageset dir="${root}/engine/protocol/src/main/java"/>
      <packageset dir="${root}/support/base/src/main/java"/>
      <classpath><fileset dir="${root}/cli/target/lib" includes="jackson-*.jar,bcprov-*.jar"/></classpath>
    </javadoc>
    <jar basedir="${out}-javadoc" destfile="${group}/tallystick-client/${version}/tallystick-client-${version}-javadoc.jar"
         modificationtime="${timestamp}"/>
  </target>

  <target name="repository" depends="libraries,javadoc">
    <checksum algorithm="SHA-1" fileext=".sha1"><fileset dir="${out}" includes="**/*.jar,**/*.pom"/></checksum>
  </target>
</project>

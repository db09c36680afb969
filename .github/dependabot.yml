version: 2
updates:
  # Gatling and the child Cassandra have versions of their own for Jackson, Netty and others (gatling.* and child.* in
  # the poms). Those follow Gatling and Cassandra, but a rule here cannot tell them from the engine's.
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    ignore:
      # Each release of Akka and its modules becomes Apache-2.0 only on its own change date (THIRD-PARTY.md).
      - dependency-name: com.typesafe.akka:*
      - dependency-name: com.lightbend.akka:*
      # QuickFIX/J 2.3 does not run on MINA 2.2.
      - dependency-name: org.apache.mina:mina-core
        update-types: ['version-update:semver-major', 'version-update:semver-minor']
      # These follow the clients that openapi-generator writes.
      - dependency-name: com.squareup.okhttp3:*
      - dependency-name: com.google.code.gson:gson
      - dependency-name: io.gsonfire:gson-fire
      - dependency-name: jakarta.annotation:jakarta.annotation-api

  - package-ecosystem: npm
    directory: /clients/javascript
    schedule:
      interval: weekly

  - package-ecosystem: npm
    directory: /dist/site
    schedule:
      interval: weekly
    ignore:
      # Must be the version that VitePress uses.
      - dependency-name: shiki

  - package-ecosystem: pip
    directory: /clients/python
    schedule:
      interval: weekly
    # The client is a library, so its lower bounds stay as they are.
    versioning-strategy: increase-if-necessary

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: weekly

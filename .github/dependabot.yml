# A dependency joins the first group that matches it. Each group gets one pull request.
version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /testing/clients/jetcd]
    schedule: {interval: weekly}
    groups:
      # The server uses internals of grpc-netty, and generated code needs its runtime's version.
      grpc:
        patterns: ["io.grpc:*", "io.netty:*", "com.google.protobuf:*"]
      kubernetes:
        patterns: ["io.fabric8:*", "io.javaoperatorsdk:*", "com.fasterxml.jackson*"]
      metrics:
        patterns: ["io.micrometer:*", "io.prometheus:*"]
      # New versions of these often need changes to the sources.
      static-analysis:
        patterns: ["com.google.errorprone:*", "com.uber.nullaway:*", "com.diffplug.spotless:*"]
      other:
        patterns: ["*"]
        update-types: [minor, patch]
    ignore:
      # The root pom gives the reasons.
      - dependency-name: org.rocksdb:rocksdbjni
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      - dependency-name: io.fabric8:*
        update-types: ["version-update:semver-major"]
      - dependency-name: net.logstash.logback:logstash-logback-encoder
        update-types: ["version-update:semver-major"]

  - package-ecosystem: github-actions
    directory: /
    schedule: {interval: monthly}
    groups:
      actions:
        patterns: ["*"]

  # Only tests use Go. A tool's minor version is the subject of its tests, such as etcd 3.5.
  - package-ecosystem: gomod
    directories: [/deploy/gitops, /e2e-tests/tools/*, /testing/clients/clientv3]
    schedule: {interval: monthly}
    groups:
      go:
        patterns: ["*"]
    ignore:
      - dependency-name: go.etcd.io/*
        update-types: ["version-update:semver-major", "version-update:semver-minor"]
      # Kubernetes builds only if its staging modules are replaced by the matching versions.
      - dependency-name: k8s.io/*

  - package-ecosystem: pip
    directories: [/.ci, /site]
    schedule: {interval: monthly}
    groups:
      python:
        patterns: ["*"]

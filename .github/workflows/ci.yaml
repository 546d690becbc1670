# What a change must pass (docs/dev/testing.md).
name: ci

on:
  pull_request:
  push:
    branches: [main]

permissions:
  contents: read

concurrency:
  # Each push to main has its own run, because the next one does not cover its changes.
  group: ci-${{ github.event.pull_request.number || github.sha }}
  cancel-in-progress: true

jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          # The history holds the earlier releases and the base of the change.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: "25"
      - uses: actions/setup-go@v6
        with:
          go-version: "1.26"
          cache: false
      # Without SUDO_USER, every check builds as root, and none meets files of another owner.
      # SUDO_UID stays, because Git needs it to trust the runner's checkout.
      - run: sudo --preserve-env=JAVA_HOME env --unset SUDO_USER "PATH=$PATH" .ci/run --base "$BASE"
        env:
          BASE: ${{ github.event.pull_request.base.sha || github.event.before }}

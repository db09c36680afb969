name: CI

on:
  push:
    branches: ['**']
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

env:
  # Ubuntu's AppArmor rules allow a sandbox for the runner's Chrome, but not for its Chromium. The chromedriver on the
  # PATH matches this Chrome.
  TALLYSTICK_CHROMIUM: /usr/bin/google-chrome

jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 17
          cache: maven
      - uses: actions/setup-node@v7
        with:
          node-version: 22
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - run: .ci/run --keep-going
      - uses: actions/upload-artifact@v7
        if: ${{ !success() }}
        with:
          name: logs
          path: target/ci
          overwrite: true

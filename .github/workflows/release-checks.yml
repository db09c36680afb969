name: Release checks

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

env:
  # Ubuntu's AppArmor rules allow a sandbox for the runner's Chrome, but not for its Chromium. The chromedriver on the
  # PATH matches this Chrome.
  TALLYSTICK_CHROMIUM: /usr/bin/google-chrome

jobs:
  list:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      parts: ${{ steps.list.outputs.parts }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        shell: bash
        run: |
          parts=$(.ci/release --list | jq --raw-input --null-input --compact-output '[inputs]')
          echo "parts=$parts" >>"$GITHUB_OUTPUT"

  run:
    needs: list
    runs-on: ubuntu-24.04
    # The longest part, rehearsal, takes about an hour on two cores.
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.list.outputs.parts) }}
    steps:
      - uses: actions/checkout@v7
        with:
          # The upgrade builds earlier releases from their commits.
          fetch-depth: 0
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
      - run: .ci/release "$PART"
        env:
          PART: ${{ matrix.part }}
      - uses: actions/upload-artifact@v7
        if: ${{ !success() }}
        with:
          name: logs-${{ matrix.part }}
          path: target/ci
          overwrite: true

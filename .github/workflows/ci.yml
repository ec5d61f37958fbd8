name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    container:
      # The engine's pinned compiler is Debian 12's.
      image: debian:12
      # Tests create namespaces and mounts, and kill processes whose children must be reaped.
      options: --privileged --init --shm-size=1g
    steps:
      - name: Install what .ci/run expects
        run: |
          apt-get -qq update
          DEBIAN_FRONTEND=noninteractive apt-get -qq install --no-install-recommends \
            ca-certificates curl gcc git libc6-dev maven openjdk-17-jdk-headless procps python3 unzip zstd
          git config --system --add safe.directory '*'
      - uses: actions/checkout@v6
        with:
          # The upgrade check builds earlier releases.
          fetch-depth: 0
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - uses: actions/cache@v5
        with:
          path: |
            /root/.m2/repository
            /root/.cache/dqlite4j
          # A cache is never overwritten, and this one also has the jobs that have passed.
          key: build-${{ github.sha }}
          restore-keys: build-
      - name: Run .ci/run
        env:
          LANG: C.UTF-8
          SCOPE: ${{ github.event_name == 'workflow_dispatch' && '--all' || '' }}
        # The runner sets another HOME than Java's user.home, and the scripts share a cache with Maven.
        run: HOME=/root .ci/run $SCOPE
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: logs
          path: |
            target/verify.log
            target/jobs/**/*.log
            **/target/surefire-reports/
            **/target/test-logs/

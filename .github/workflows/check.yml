# Sets up a machine, and runs one command for the other workflows.
name: Check

on:
  workflow_call:
    inputs:
      name:
        description: Tells the logs of this check from those of others in the same run
        type: string
        required: true
      command:
        description: For bash, in the root of the project
        type: string
        required: true
      runner:
        type: string
        default: ubuntu-24.04

permissions:
  contents: read

jobs:
  check:
    runs-on: ${{ inputs.runner }}
    timeout-minutes: 240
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
            ca-certificates curl gcc git libc6-dev procps python3 unzip zstd
          git config --system --add safe.directory '*'
      - uses: actions/checkout@v6
        with:
          # The upgrade check builds the previous release.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - name: Install Maven
        run: |
          build/install-maven.sh /opt/maven
          echo /opt/maven/bin >>"$GITHUB_PATH"
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - uses: actions/cache@v5
        with:
          path: |
            /root/.m2/repository
            /root/.cache/dqlite4j
          # A cache is never overwritten, and this one also has the jobs that have passed.
          key: build-${{ runner.arch }}-${{ inputs.name }}-${{ github.sha }}
          restore-keys: build-${{ runner.arch }}-${{ inputs.name }}-
      - name: Run the command
        env:
          LANG: C.UTF-8
          COMMAND: ${{ inputs.command }}
        # The runner sets another HOME than Java's user.home, and the scripts share a cache with Maven.
        run: HOME=/root bash -exc "$COMMAND"
      - uses: actions/upload-artifact@v6
        if: failure()
        with:
          name: logs-${{ inputs.name }}
          path: |
            target/verify.log
            target/jobs/**/*.log
            **/target/surefire-reports/
            **/target/test-logs/
            tests/chaos/target/chaos/**/*.log

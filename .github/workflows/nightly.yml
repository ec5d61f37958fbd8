name: Nightly

on:
  schedule:
    - cron: '23 1 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # The number of the run is the seed of the random tests.
  all:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    uses: ./.github/workflows/check.yml
    with:
      name: all-${{ matrix.runner }}
      runner: ${{ matrix.runner }}
      command: .ci/run --all -D{,dqlite.test.,dqlite.chaos.,archive.,damage.,decimals.,export.,oracle.,statements.}seed=${{ github.run_number }}

  chaos:
    uses: ./.github/workflows/check.yml
    with:
      name: chaos
      command: mvn verify -pl :chaos -am -DskipTests -Pchaos -Dchaos.minutes=120 '-Dchaos.args=--seed ${{ github.run_number }}'

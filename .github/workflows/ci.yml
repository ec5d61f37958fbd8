name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  ci:
    uses: ./.github/workflows/check.yml
    with:
      name: change
      # A pull request is checked out as its merge into main.
      command: .ci/run ${{ github.event_name == 'pull_request' && '--since=HEAD^' || '' }}

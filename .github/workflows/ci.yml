# Runs everything that a merge needs, on each pull request and on the main branch.
name: ci
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  run:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # the tests run earlier commits beside this one
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 20 # the oldest that is supported; the workspace brings its own for the tools
      # The runner has Chrome, and conda for other versions of Redis.
      - run: sudo apt-get update && sudo apt-get install --yes redis-server lua-check
      - run: .ci/run

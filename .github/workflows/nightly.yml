# Runs checks that are too slow for a merge or must not block one: all mutants, new seeds, real-time tests without
# retries, the tests behind HOLDFAST_ALL_TESTS, and the audit of bundled libraries.
# A failing test prints the seed that reproduces it.
name: nightly
on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  groups:
    uses: ./.github/workflows/groups.yml
    with:
      no-second-try: true
      all-tests: true
      property-seed: ${{ github.run_number }}
  audit:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: npx --yes "$(node --print 'require("./package.json").packageManager')" audit --prod --filter "./packages/*"
  simulate:
    name: ${{ matrix.name }}
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: all mutants, options: --mutants }
          - { name: new lock seeds, options: --seeds 1000, new-seeds: true }
          - { name: new quorum seeds, options: --seeds 200 --primitive quorum, new-seeds: true }
          - { name: new late quorum seeds, options: --seeds 200 --primitive late-quorum, new-seeds: true }
          - { name: new job seeds, options: --seeds 200 --primitive cron, new-seeds: true }
          - { name: new once seeds, options: --seeds 200 --primitive once, new-seeds: true }
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # Each workflow run gets its own range of 1,000 seeds, above any used in the tests or docs.
      - run: npm run simulate -- ${{ matrix.options }} --jobs "$(nproc)" ${NEW_SEEDS:+--from $((100000 + GITHUB_RUN_NUMBER * 1000))}
        env:
          NEW_SEEDS: ${{ matrix.new-seeds }}
  simulate-service:
    name: new service seeds
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: HOLDFAST_PROPERTY_SEED=$((100000 + GITHUB_RUN_NUMBER * 1000)) npm test -- simulation test/service/simulation/faults
        env:
          HOLDFAST_SERVICE_SEEDS: 40
  simulate-late-requests:
    name: new late-request seeds
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: HOLDFAST_PROPERTY_SEED=$((100000 + GITHUB_RUN_NUMBER * 1000)) npm test -- test/service/simulation/late-requests
        env:
          HOLDFAST_LATE_SEEDS: 100

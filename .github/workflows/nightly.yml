# What takes too long for a merge, or must not stop one: all mutants, seeds that have never run, the tests in real
# time without a second try, and the audit of the bundled libraries. A failed test prints the seed that repeats it.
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
      property-seed: ${{ github.run_number }}
  audit:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: npx --yes "$(node --print 'require("./package.json").packageManager')" audit --prod --filter "./packages/*"
  simulate:
    name: ${{ matrix.name }}
    runs-on: ubuntu-latest
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: all mutants, options: --mutants }
          - { name: new seeds of locks, options: --seeds 1000, new-seeds: true }
          - { name: new seeds of quorums, options: --seeds 200 --primitive quorum, new-seeds: true }
          - { name: new seeds of jobs, options: --seeds 200 --primitive cron, new-seeds: true }
          - { name: new seeds of once, options: --seeds 200 --primitive once, new-seeds: true }
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 20
      # Each run of this workflow has a thousand seeds of its own, above those that the tests and the manual name.
      - run: npm run simulate -- ${{ matrix.options }} --jobs "$(nproc)" ${NEW_SEEDS:+--from $((100000 + GITHUB_RUN_NUMBER * 1000))}
        env:
          NEW_SEEDS: ${{ matrix.new-seeds }}

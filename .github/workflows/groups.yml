# Runs each `.ci/run` group as a separate job. Called by the `ci`, `nightly`, and `release` workflows.
name: groups
on:
  workflow_call:
    inputs:
      no-second-try:
        description: Don't retry failed real-time tests.
        type: boolean
        default: false
      all-tests:
        description: Also run the tests that a merge doesn't wait for.
        type: boolean
        default: false
      property-seed:
        description: The seed of the property tests.
        type: string
        default: "1"
permissions:
  contents: read
jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      groups: ${{ steps.list.outputs.groups }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        run: echo "groups=$(.ci/run --list | jq --raw-input --null-input --compact-output '[inputs]')" >>"$GITHUB_OUTPUT"
  run:
    name: ${{ matrix.group }}
    needs: list
    runs-on: ubuntu-24.04 # 26.04 has neither conda nor webkit2gtk-driver
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        group: ${{ fromJSON(needs.list.outputs.groups) }}
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # several test groups run earlier commits alongside this one
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # The runner already has Chrome, Firefox, and conda (used to install other Redis versions).
      - run: sudo apt-get update && sudo apt-get install --yes redis-server lua-check
      - if: matrix.group == 'apps' && inputs.all-tests
        run: sudo apt-get install --yes --no-install-recommends webkit2gtk-driver xvfb
      # The PID 1 tests use `unshare`, which Ubuntu's AppArmor policy blocks.
      - if: matrix.group == 'apps'
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run "$GROUP"
        env:
          GROUP: ${{ matrix.group }}
          HOLDFAST_NO_SECOND_TRY: ${{ inputs.no-second-try || '' }}
          HOLDFAST_ALL_TESTS: ${{ inputs.all-tests || '' }}
          HOLDFAST_PROPERTY_SEED: ${{ inputs.property-seed }}

# Runs `doctor` and the store contract tests against a hosted Upstash database. The `verify` job is skipped unless the
# UPSTASH_REDIS_REST_URL and UPSTASH_REDIS_REST_TOKEN repository secrets are set.
# See docs/maintainers/testing.md for what a run costs and what data it leaves behind.
name: upstash
on:
  schedule:
    - cron: "43 3 * * 1"
  workflow_dispatch:
permissions:
  contents: read
concurrency: upstash
jobs:
  # Job conditions can't read secrets, so this job tells the next one whether they're set.
  secrets:
    runs-on: ubuntu-24.04
    outputs:
      found: ${{ steps.look.outputs.found }}
    steps:
      - id: look
        name: Check for both secrets
        run: |
          if [ "$HAS_URL" != "$HAS_TOKEN" ]; then
            echo "::error::Only one of the secrets UPSTASH_REDIS_REST_URL and UPSTASH_REDIS_REST_TOKEN is set. Set both."
            exit 1
          fi
          echo "found=$HAS_URL" >>"$GITHUB_OUTPUT"
        env:
          HAS_URL: ${{ secrets.UPSTASH_REDIS_REST_URL != '' }}
          HAS_TOKEN: ${{ secrets.UPSTASH_REDIS_REST_TOKEN != '' }}
  verify:
    needs: secrets
    if: needs.secrets.outputs.found == 'true'
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: node scripts/verify-lockfile.mjs
      # This is a separate step so that install scripts can't see the secrets.
      - run: npm run setup
      - run: npm run verify -- --max-commands 25000
        env:
          # Used by `doctor`. The contract tests generate a new namespace for each run.
          HOLDFAST_NAMESPACE: verify-${{ github.run_id }}
          UPSTASH_REDIS_REST_URL: ${{ secrets.UPSTASH_REDIS_REST_URL }}
          UPSTASH_REDIS_REST_TOKEN: ${{ secrets.UPSTASH_REDIS_REST_TOKEN }}

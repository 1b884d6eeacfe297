# Runs `doctor` and the store's contract on a hosted Upstash database, once the repository has the secrets
# UPSTASH_REDIS_REST_URL and UPSTASH_REDIS_REST_TOKEN. Without them, the job `verify` shows as skipped.
# docs/start/install.md says what a run costs and leaves behind.
name: upstash
on:
  schedule:
    - cron: "43 3 * * 1"
  workflow_dispatch:
permissions:
  contents: read
concurrency: upstash
jobs:
  # The condition of a job cannot read secrets, so this job tells the next one whether they are set.
  secrets:
    runs-on: ubuntu-latest
    outputs:
      found: ${{ steps.look.outputs.found }}
    steps:
      - id: look
        name: Look for the two secrets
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
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 24
      # Apart from the next step, so that no install script sees the secrets.
      - run: npm run setup
      - run: npm run verify -- --max-commands 25000
        env:
          # The namespace of `doctor`. The contract draws a new one for each run.
          HOLDFAST_NAMESPACE: verify-${{ github.run_id }}
          UPSTASH_REDIS_REST_URL: ${{ secrets.UPSTASH_REDIS_REST_URL }}
          UPSTASH_REDIS_REST_TOKEN: ${{ secrets.UPSTASH_REDIS_REST_TOKEN }}

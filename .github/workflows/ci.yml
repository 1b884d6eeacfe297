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
  groups:
    uses: ./.github/workflows/groups.yml

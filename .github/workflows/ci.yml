# Runs everything required for a merge on every pull request and every push to main.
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

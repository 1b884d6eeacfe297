# Publishes the package to npm when someone with permission pushes a tag such as v1.2.0. npm trusts this workflow
# ("Trusted publisher" in the package settings), so there's no token to store. Trusted publishing can only be set up
# for an existing package. See RELEASING.md for the first two releases.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  groups:
    uses: ./.github/workflows/groups.yml
    with:
      all-tests: true
  publish:
    needs: groups
    permissions:
      contents: read
      id-token: write # signs the provenance, which records the commit and workflow that built the package
    runs-on: ubuntu-24.04
    environment: npm
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          registry-url: https://registry.npmjs.org
      - run: npm run setup
      # The first version is published manually, but its tag still triggers this workflow.
      - name: Publish unless this version is already on npm
        run: |
          if [ -n "$(npm view "holdfast@${GITHUB_REF_NAME#v}" version 2>/dev/null)" ]; then
            echo "npm already has $GITHUB_REF_NAME."
          else
            node scripts/publish.mjs "$GITHUB_REF_NAME" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
          fi

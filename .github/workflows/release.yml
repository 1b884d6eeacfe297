# Publishes the package to npm when somebody with the right to push tags pushes one, such as v1.2.0. npm trusts this
# workflow (package settings, "Trusted publisher"), so there is no token to keep. That can only be set up for a
# package that exists: RELEASING.md has the steps of the first two releases.
name: release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  groups:
    uses: ./.github/workflows/groups.yml
  publish:
    needs: groups
    permissions:
      contents: read
      id-token: write # signs the provenance: which commit and workflow built the package
    runs-on: ubuntu-latest
    environment: npm
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          registry-url: https://registry.npmjs.org
      - run: npm run setup
      # The first version is published by hand, and its tag starts this workflow too.
      - name: Publish, unless npm has this version
        run: |
          if [ -n "$(npm view "holdfast@${GITHUB_REF_NAME#v}" version 2>/dev/null)" ]; then
            echo "npm already has $GITHUB_REF_NAME."
          else
            node scripts/publish.mjs "$GITHUB_REF_NAME" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
          fi

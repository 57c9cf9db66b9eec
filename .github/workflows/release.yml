# Publishes the packages and the site of a tag, once all tests have passed. See docs/contributing/TESTING.md.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

concurrency: release

jobs:
  test:
    uses: ./.github/workflows/test.yml

  complete-run:
    uses: ./.github/workflows/nightly.yml

  build:
    needs: [test, complete-run]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Compare the tag with package.json
        run: |
          version=$(node --print 'require("./package.json").version')
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but package.json has version $version."
            exit 1
          fi
      - uses: actions/download-artifact@v8
        with:
          pattern: results-*
          merge-multiple: true
          path: /tmp/shards
      - run: cat /tmp/shards/*.tsv > /tmp/results.tsv
      - run: npm run release -- --results /tmp/results.tsv
      - uses: actions/upload-artifact@v7
        with:
          name: packages
          path: |
            release/*.tgz
            release/SHA256SUMS
      - uses: actions/upload-pages-artifact@v5
        with:
          path: release/site

  packages:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: packages
      - run: gh release create "$GITHUB_REF_NAME" ./*.tgz SHA256SUMS --verify-tag --generate-notes
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
      # npm means to block the script that builds Faultline from its source. This branch installs without one.
      - name: Publish the tested package as the branch `package`
        run: |
          tar --extract --file "faultline-${GITHUB_REF_NAME#v}.tgz"
          cd package
          echo '* -text' > .gitattributes
          git init --quiet
          git add --all --force
          git -c user.name=Faultline -c user.email=faultline@users.noreply.github.com commit --quiet --message "faultline ${GITHUB_REF_NAME#v}"
          gh auth setup-git
          git push --force "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git" HEAD:refs/heads/package
        env:
          GH_TOKEN: ${{ github.token }}

  site:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - id: deploy
        uses: actions/deploy-pages@v5

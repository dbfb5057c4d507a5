# Publishes the app on GitHub Pages once every test has passed, including the slow sets.
# A pull request is only tested. To start a run by hand, use Actions > Test and publish > Run workflow.
# One-time setup: in the repository settings, set Pages > Source to "GitHub Actions".
name: Test and publish

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions: {}

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    concurrency:
      group: build-${{ github.ref }}
      cancel-in-progress: true
    permissions:
      contents: read
      pages: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
          cache: npm
      - id: pages
        if: github.event_name != 'pull_request'
        uses: actions/configure-pages@v6
      - run: npm test
      - uses: actions/upload-artifact@v7
        with:
          name: tested-build
          path: dist
          # The build's manifest is in dist/.vite.
          include-hidden-files: true
          overwrite: true
          retention-days: 7
      # The tests need links to their own server, so the public address goes into a second build.
      - run: npm run build
        if: github.event_name != 'pull_request'
        env:
          PAGE_URL: ${{ steps.pages.outputs.base_url }}
          REPOSITORY_URL: ${{ github.server_url }}/${{ github.repository }}
      - uses: actions/upload-pages-artifact@v5
        if: github.event_name != 'pull_request'
        with:
          path: dist
          # A retry can publish for as long as it can rerun the tests. The default is one day.
          retention-days: 7

  # These sets need no build, so they start at once.
  slow-node:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        set: [unit, fuzz]
    concurrency:
      group: slow-node-${{ matrix.set }}-${{ github.ref }}
      cancel-in-progress: true
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
          cache: npm
      - run: npm ci
      - run: npm run test:slow -- ${{ matrix.set }}

  slow-browser:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3]
    concurrency:
      group: slow-browser-${{ matrix.shard }}-${{ github.ref }}
      cancel-in-progress: true
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
          cache: npm
      - run: npm ci
      - uses: actions/download-artifact@v8
        with:
          name: tested-build
          path: dist
      - run: npm run test:slow -- browsers
      - run: npx playwright test --project=Chromium slow.spec --shard=${{ matrix.shard }}/${{ strategy.job-total }}

  # The tests drive Debian's builds of Firefox and WebKit, and would be skipped on Ubuntu.
  other-browsers:
    needs: build
    runs-on: ubuntu-latest
    container:
      image: buildpack-deps:bookworm
      options: --init --shm-size=2g
    timeout-minutes: 30
    concurrency:
      group: other-browsers-${{ github.ref }}
      cancel-in-progress: true
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
      - run: npm ci
      - uses: actions/download-artifact@v8
        with:
          name: tested-build
          path: dist
      - run: npm run test:slow -- browsers
      # Naming the projects makes the job fail if either browser is missing.
      - run: npx playwright test --project=Firefox --project=WebKit

  publish:
    # A deployment in progress is never canceled.
    concurrency: pages
    needs: [build, slow-node, slow-browser, other-browsers]
    if: github.event_name != 'pull_request'
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.published.outputs.page_url }}
    steps:
      - id: published
        uses: actions/deploy-pages@v5

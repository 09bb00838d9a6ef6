# This workflow passes actionlint, but has never run on GitHub.
name: test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

defaults:
  run:
    shell: bash

env:
  MAVEN_ARGS: --batch-mode --no-transfer-progress

jobs:
  integration:
    name: ${{ github.event_name == 'schedule' && 'soaks' || 'verify' }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ github.event_name == 'schedule' && 300 || 90 }}
    # .ci/install needs Debian's packages. Some soaks mount small disks and cut networks.
    container:
      image: node:26-bookworm
      options: --init --privileged
    env:
      LANG: C.UTF-8
    steps:
      - uses: actions/checkout@v5
        with:
          # The soak of upgrades builds an earlier release.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: git config --global --add safe.directory '*'
      - if: github.event_name != 'schedule'
        run: .ci/run
      - if: github.event_name == 'schedule'
        run: .ci/nightly
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports
          path: '**/target/*-reports'

  laptop:
    name: ${{ matrix.system }}
    if: github.event_name != 'schedule'
    strategy:
      fail-fast: false
      matrix:
        system: [macos-latest, windows-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: The launcher, with the bash and the tools of the system
        if: runner.os == 'macOS'
        run: PATH=/usr/bin:/bin bin/splashdam demo
      - if: runner.os == 'macOS'
        run: ./mvnw test
      - name: The launcher
        if: runner.os == 'Windows'
        shell: cmd
        run: bin\splashdam.cmd demo
      - if: runner.os == 'Windows'
        shell: cmd
        run: .\mvnw.cmd test
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports-${{ matrix.system }}
          path: '**/target/*-reports'

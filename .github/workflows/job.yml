# The set-up that the other workflows share: runs one command as root on Debian 12.
name: Job

on:
  workflow_call:
    inputs:
      name:
        description: Names the uploads, so it must be unique in a run
        type: string
        required: true
      command:
        description: A program and its arguments, separated by spaces
        type: string
        required: true
      minutes:
        description: The command's time limit, at most 330
        type: number
        required: true
      runner:
        description: The label of the machine
        type: string
        default: ubuntu-24.04
      upload:
        description: A folder to keep if the command succeeds
        type: string
        default: ""

permissions:
  contents: read

jobs:
  run:
    runs-on: ${{ inputs.runner }}
    # GitHub's maximum. The command's own limit is lower, which leaves time to upload its output.
    timeout-minutes: 360
    container:
      image: rust:1.100-bookworm
      # The tests create namespaces, TUN devices and mounts. Killed processes need an init process to reap them, and
      # browsers need more shared memory than Docker gives.
      options: --privileged --init --shm-size=2g
      volumes:
        - /usr/local/lib/android:/unused/android
        - /usr/share/dotnet:/unused/dotnet
    defaults:
      run:
        shell: bash
    steps:
      # GitHub promises only 14 GB of disk.
      - name: Make room for the build
        if: runner.environment == 'github-hosted'
        run: |
          find /unused -mindepth 2 -delete
          df -h .
      - uses: actions/checkout@v7
        with:
          # The upgrade test builds the last release from its commit.
          fetch-depth: 0
          persist-credentials: false
      # Both folders belong to the runner's user. Firefox refuses such a home, and git such a repository.
      - name: Let root use the home folder and the checkout
        run: |
          chown root "$HOME"
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      # Without llvm-tools, packages are not profile-guided.
      - run: rustup component add rustfmt clippy llvm-tools
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-version: 2.9.0-0
          init-shell: none
          generate-run-shell: false
          post-cleanup: none
      - name: ${{ inputs.command }}
        timeout-minutes: ${{ inputs.minutes }}
        env:
          COMMAND: ${{ inputs.command }}
        run: $COMMAND
      - name: Keep the result
        if: inputs.upload != ''
        uses: actions/upload-artifact@v7
        with:
          name: ${{ inputs.name }}
          path: ${{ inputs.upload }}
          if-no-files-found: error
          overwrite: true
      - name: Keep the output of a failed run
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: ${{ inputs.name }}-output-${{ github.run_attempt }}
          path: target/checks
          retention-days: 14

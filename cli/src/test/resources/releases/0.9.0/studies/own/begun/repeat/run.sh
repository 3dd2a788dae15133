#!/bin/sh
# Repeats a study that was run with Earshot 0.9.0.
# Usage: sh run.sh [FOLDER], which gets the results; by default 'repeated'.
# Copied: d3c4ae10582d08979397a87aaac264c2e13b6a10734c7a44eff0717264adbb79 experiment.yaml
# Copied: 1659790b27d257e516311b7561e9b6b85d621f0abbfe51d7a3caf332d977105c Growing.java
# Copied: 9c5e84c56ebbaa6e4b52b61836fe5f83a26d45798f792662629b54aa34e8dc3b delays.csv
set -e
mkdir -p -- "${1:-repeated}"
out=$(CDPATH='' cd -- "${1:-repeated}" && pwd)
CDPATH='' cd -- "$(dirname -- "$0")"
exec "${EARSHOT:-earshot}" experiment experiment.yaml --out "$out"

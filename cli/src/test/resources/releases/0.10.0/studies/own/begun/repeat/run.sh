#!/bin/sh
# Repeats a study that was run with Earshot 0.10.0.
# Usage: sh run.sh [FOLDER], which gets the results; by default 'repeated'.
# If earshot is not on the PATH, set EARSHOT to its absolute path, or to that of a project's script.
# Copied: 1828d236efbbdf52b222b0bbf812414aaaa5c5600167096a918a8a249eb5f5cd experiment.yaml
# Copied: 1659790b27d257e516311b7561e9b6b85d621f0abbfe51d7a3caf332d977105c Growing.java
# Copied: 9c5e84c56ebbaa6e4b52b61836fe5f83a26d45798f792662629b54aa34e8dc3b delays.csv
set -e
mkdir -p -- "${1:-repeated}"
out=$(CDPATH='' cd -- "${1:-repeated}" && pwd)
CDPATH='' cd -- "$(dirname -- "$0")"
exec "${EARSHOT:-earshot}" experiment experiment.yaml --set rules=default@0.10 --out "$out"

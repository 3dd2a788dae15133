#!/bin/bash
# One task for each of 16 shards of study.yaml; docs/measure/clusters.md says how to submit and merge them.
#SBATCH --job-name=earshot-study
#SBATCH --array=0-15
#SBATCH --cpus-per-task=4
#SBATCH --mem=4G
#SBATCH --time=02:00:00
#SBATCH --requeue

# 16 is written out: SLURM_ARRAY_TASK_COUNT is smaller when only missing shards are submitted again.
earshot experiment study.yaml --out results --shard "$SLURM_ARRAY_TASK_ID/16" --threads "${SLURM_CPUS_PER_TASK:-1}"
status=$?

# 1 means that the shard is complete and has a counterexample, which the merge reports.
[ "$status" -eq 1 ] || exit "$status"

#!/bin/bash
# Fuzzes a million seeds in 100 tasks. Run `sbatch slurm.sh` in a directory that all nodes share.
# To rerun shards that `redoscope join` reports as missing: `sbatch --array=7,12 slurm.sh`.
#SBATCH --job-name=redoscope
#SBATCH --array=1-100
#SBATCH --cpus-per-task=4
#SBATCH --requeue

mkdir -p results
npx redoscope fuzz --seeds 1..1000000 --workers "$SLURM_CPUS_PER_TASK" \
  --shard "$SLURM_ARRAY_TASK_ID/100" --results "results/$SLURM_ARRAY_TASK_ID.jsonl"

/** The text of `--help`. */
export const USAGE = `Usage: redoscope <command>
   or, in a checkout: npm run --silent sim -- <command>

Commands:
  open [--port 4173]
      Serve the app on localhost and print its URL. Stop with Ctrl+C.
  run <file.json | link | preset> [--until 50ms] [--seed N] [--trace out.jsonl] [--engine N] [--engine-only]
      Run a scenario and check every invariant after every event. --engine-only skips the checks.
  compare <file.json | link | preset> [--until 50ms] [--seed N]
      Run the same workload on Aurora and on mirrored MySQL, and count what each writes.
  sequence <file.json | link | preset> --txn N | --from 10ms --to 20ms [--seed N]
      Print a Mermaid sequence diagram of a transaction or a time range.
  export <file.json | link | preset> --as perfetto | shiviz [--from 10ms] [--to 20ms] [--seed N] [--out FILE]
      Export events and messages as a Perfetto trace or a ShiViz log.
  html <file.json | link | preset> [--at 12ms] [--out run.html] [--seed N]
      Write a single HTML file that plays the run offline.
  lab <file.json | link | preset> [--ask "rules?of=4/6,2/3&runs=1000"]
      Run a Lab experiment (rules, quorum, broken, recovery, or throughput), with the same results as in the app.
  fuzz [--seeds 1..1000 | --endless] [--faults NAME | all] [--mutation NAME] [--engine N] [--log FILE] [--table]
      Run random fault schedules and report invariant violations. --log saves progress, so a rerun can resume.
  join <FILE> …
      Combine the files written by --results into one report.
  list
      List the presets, fault profiles, mutations, and invariants.

Options for lab and fuzz:
  --workers N      Use N worker processes.
  --results FILE   Write raw results to FILE for "join". The exit code is then 0 even if there are violations.
  --shard 3/100    With --results, run only shard 3 of 100, to split the work across machines.

--engine selects the simulator version, to replay an old link on the current one or to fuzz an earlier one.
Results go to standard output, as JSON unless noted above. Progress and errors go to standard error.

Exit codes:
  0  Success.
  1  An invariant was violated, or a run stalled.
  2  The command failed, or "join" is missing some results.`;

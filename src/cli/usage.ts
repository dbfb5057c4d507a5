/** What the command line can do, as `--help` tells it. */
export const USAGE = `Usage: redoscope <command>
   or, in a checkout: npm run --silent sim -- <command>

  open [--port 4173]
  run <file.json | link | preset> [--until 50ms] [--seed N] [--trace out.jsonl] [--engine N] [--engine-only]
  compare <file.json | link | preset> [--until 50ms] [--seed N]
  sequence <file.json | link | preset> --txn N | --from 10ms --to 20ms [--seed N]
  export <file.json | link | preset> --as perfetto | shiviz [--from 10ms] [--to 20ms] [--seed N] [--out FILE]
  html <file.json | link | preset> [--at 12ms] [--out run.html] [--seed N]
  lab <file.json | link | preset> [--ask "rules?of=4/6,2/3&runs=1000"]
  fuzz [--seeds 1..1000 | --endless] [--faults NAME | all] [--mutation NAME] [--engine N] [--log FILE] [--table]
  lab or fuzz … [--workers N] [--results FILE [--shard 3/100]]
  join <FILE> …
  list

What was asked for goes to standard output, as JSON unless it is said otherwise, and all remarks to standard error.
"sequence" prints a Mermaid diagram.
"export" writes what each machine did, and of whom it had heard, as that tool reads it.
"html" writes a web page that plays the run without a server or a network.
"open" serves the page to this machine, prints its address, and goes on until it is stopped.
Exit code: 0 good, 1 an invariant was violated or a run stalled, 2 it could not be done, or "join" lacks something.
--engine chooses the engine version: to replay an old link with the current one, or to fuzz an earlier one.
"join" makes one report of what --results wrote, on any machines: --shard 3/100 does the third part of a hundred.
With --results the exit code is 0 whatever was found: "join" tells.
"lab" answers what the page's laboratory is asked in the link or file, with the same numbers.
Its questions are rules, quorum, broken, recovery and throughput.
"compare" gives the same work to Aurora and to MySQL on mirrored volumes, and counts what both write.
Every invariant of the protocol is checked after every event, unless --engine-only is given.`;

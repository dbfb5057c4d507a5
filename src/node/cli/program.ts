/** The commands and options of the CLI, with their help text. */

import { Command, type OptionValues } from '@commander-js/extra-typings';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import * as values from './option-values.ts';
import { WORKER_COMMAND } from './shards/workers.ts';

/** A parsed and validated command line. An option that was not given is undefined. */
export type CliCommand =
  | ReturnType<(typeof CLI_COMMANDS)[number]['read']>
  | { readonly name: 'help'; readonly topic: string | undefined }
  | { readonly name: 'version' };

export type CommandNamed<Name> = Extract<CliCommand, { readonly name: Name }>;

/**
 * Pairs a command with the function that converts its options and arguments into a `CliCommand`.
 */
function defineCommand<Args extends unknown[], Options extends OptionValues, const Parsed>(
  command: Command<Args, Options>,
  example: string,
  toCommand: (options: Options, ...args: Args) => Parsed,
) {
  if (command.options.some(({ flags }) => flags.endsWith('<time>')))
    command.addHelpText('after', '\nTimes are simulated and need a unit: 400us, 12.85ms, or 1.5s.');
  command.addHelpText('after', `\nExample:\n  redoscope ${command.name()} ${example}`.trimEnd());
  const read = (argv: readonly string[]): Parsed => {
    command.parse(argv, { from: 'user' });
    return toCommand(command.opts(), ...command.processedArgs);
  };
  return { command, read };
}

const SCENARIO_ARGUMENT = ['<scenario>', 'a file, a link, or a preset name'] as const;
const ENCODING_OPTION = [
  '--encoding <name>',
  'encoding of a file without a byte order mark, like windows-1252 (default: utf-8)',
  values.parseEncoding,
] as const;
const SEED_OPTION = [
  '--seed <number>',
  "random seed (default: the scenario's)",
  values.parseSeed,
] as const;
const DEFAULT_END = "the latest of the scenario's end, its moment and its last action";
const UNTIL_OPTION = [
  '--until <time>',
  `when to stop (default: ${DEFAULT_END})`,
  values.timeParser('--until'),
] as const;
const OUT_OPTION = [
  '--out <file>',
  'file to write (default: standard output)',
  values.filePathParser('--out'),
] as const;
const INCLUDE_LINK_OPTION = [
  '--include-link',
  "include the run's link and values even if they are your rows, SQL or cluster",
] as const;
const WORKERS_OPTION = [
  '--workers <count>',
  'worker processes (default: one per core)',
  values.parseWorkerCount,
] as const;
const RESULTS_OPTION = [
  '--results <file>',
  'write raw results for "join" instead of a report, and exit with 0 even if there are violations',
] as const;
const SHARD_OPTION = [
  '--shard <i/n>',
  'with --results, run only shard i of n, like 3/100',
] as const;

export const CLI_COMMANDS = [
  defineCommand(
    new Command('open')
      .description('Serve the app on localhost and print its URL. Stop with Ctrl+C.')
      .option(
        '--port <number>',
        'TCP port; 0 picks a free one (default: 4173 if free)',
        values.parsePort,
      ),
    '--port 8080',
    (options) => ({ name: 'open', ...options }),
  ),
  defineCommand(
    new Command('run')
      .description('Run a scenario and check every invariant after every event.')
      .argument(...SCENARIO_ARGUMENT)
      .option(...UNTIL_OPTION)
      .option(...SEED_OPTION)
      .option(
        '--trace <file>',
        'write every event to a file, as JSON lines',
        values.filePathParser('--trace'),
      )
      .option('--engine-only', 'skip the invariant checks')
      .option(
        '--engine <version>',
        "simulator version (default: the scenario's)",
        values.parseEngineVersion,
      )
      .option(...INCLUDE_LINK_OPTION)
      .option(...ENCODING_OPTION),
    'first-write --until 20ms',
    (options, input) => ({ name: 'run', input, ...options }),
  ),
  defineCommand(
    new Command('drill')
      .description('Simulate failures of your own Aurora cluster, and report its weaknesses.')
      .argument(
        '<files...>',
        'the JSON output of "aws rds describe-db-clusters" and "describe-db-instances", or - for standard input',
      )
      .option('--cluster <id>', 'the cluster to drill, if the files describe several')
      .option('--table', 'print a table instead of JSON')
      .option(...ENCODING_OPTION),
    'clusters.json instances.json --table',
    (options, files) => ({ name: 'drill', files, ...options }),
  ),
  defineCommand(
    new Command('compare')
      .description('Run one workload on Aurora and on mirrored MySQL, and count what each writes.')
      .argument(...SCENARIO_ARGUMENT)
      .option(...UNTIL_OPTION)
      .option(...SEED_OPTION)
      .option(...INCLUDE_LINK_OPTION)
      .option(...ENCODING_OPTION),
    'first-write --until 100ms',
    (options, input) => ({ name: 'compare', input, ...options }),
  ),
  defineCommand(
    new Command('sequence')
      .description('Print a Mermaid sequence diagram of a transaction or a time range.')
      .argument(...SCENARIO_ARGUMENT)
      .option('--txn <id>', 'transaction to draw', values.parseTxnId)
      .option(
        '--from <time>',
        'start of the range to draw, instead of --txn',
        values.timeParser('--from'),
      )
      .option('--to <time>', 'end of the range; required with --from', values.timeParser('--to'))
      .option(...SEED_OPTION)
      .option(...INCLUDE_LINK_OPTION)
      .option(...ENCODING_OPTION),
    'first-write --txn 9',
    ({ txn, from, to, ...options }, input) => {
      const subject = values.parseSequenceScope(txn, from, to);
      return { name: 'sequence', input, subject, ...options };
    },
  ),
  defineCommand(
    new Command('export')
      .description('Export events and messages as a Perfetto trace or a ShiViz log.')
      .argument(...SCENARIO_ARGUMENT)
      .option('--as <format>', 'perfetto or shiviz (required)')
      .option('--from <time>', 'start of the range (default: 0ms)', values.timeParser('--from'))
      .option(
        '--to <time>',
        `end of the range (default: ${DEFAULT_END})`,
        values.timeParser('--to'),
      )
      .option(...SEED_OPTION)
      .option(...OUT_OPTION)
      .option(...INCLUDE_LINK_OPTION)
      .option(...ENCODING_OPTION),
    'first-write --as shiviz --to 20ms',
    ({ as, ...options }, input) => {
      return { name: 'export', input, tool: values.parseExportFormat(as), ...options };
    },
  ),
  defineCommand(
    new Command('html')
      .description('Write a single HTML file that plays the run offline.')
      .argument(...SCENARIO_ARGUMENT)
      .option(
        '--at <time>',
        "opening position (default: the scenario's)",
        values.positionParser('--at'),
      )
      .option(...OUT_OPTION)
      .option(...SEED_OPTION)
      .option(...ENCODING_OPTION),
    'failover --at 205ms --out failover.html',
    (options, input) => ({ name: 'html', input, ...options }),
  ),
  defineCommand(
    new Command('lab')
      .description('Run a Lab experiment, with the same results as in the app.')
      .argument(...SCENARIO_ARGUMENT)
      .option(
        '--ask <query>',
        "rules, quorum, broken, recovery, or throughput, with optional settings in URL query form (default: the scenario's experiment, or rules)",
      )
      .option(...SHARD_OPTION)
      .option(...RESULTS_OPTION)
      .option(...WORKERS_OPTION)
      .option(...INCLUDE_LINK_OPTION)
      .option(...ENCODING_OPTION),
    'first-write --ask "rules?of=4/6,2/3&runs=20&ms=50"',
    (options, input) => {
      return { name: 'lab', input, share: values.parseShardAssignment(options), ...options };
    },
  ),
  defineCommand(
    new Command('fuzz')
      .description('Run random fault schedules and report invariant violations.')
      .option(
        '--seeds <range>',
        'one seed or an inclusive range (default: 1..1000)',
        values.parseSeedRange,
      )
      .option('--endless', 'without --seeds, run until stopped')
      .option(
        '--faults <profile>',
        'a fault profile from "list" (default: all, or the best profile for --mutation)',
        values.parseFaultProfile,
      )
      .option(
        '--mutation <name>',
        'a deliberate protocol bug from "list"',
        values.parseMutationName,
      )
      .option(
        '--engine <version>',
        `simulator version (default: ${ENGINE_VERSION})`,
        values.parseEngineVersion,
      )
      .option('--log <file>', 'save progress to a file, so that a rerun resumes')
      .option('--table', 'also print a coverage table to standard error')
      .option(...SHARD_OPTION)
      .option(...RESULTS_OPTION)
      .option(...WORKERS_OPTION),
    '--seeds 1..20 --faults writer-crash',
    ({ seeds, endless, faults, mutation, engine = ENGINE_VERSION, ...options }) => ({
      name: 'fuzz',
      ...(seeds ?? { from: 1, to: endless ? values.MAX_SEED : 1_000 }),
      ...values.resolveFuzzTarget(faults, mutation),
      ...(engine !== ENGINE_VERSION && { engine }),
      ...options,
      share: values.parseShardAssignment(options),
    }),
  ),
  defineCommand(
    new Command('join')
      .description('Combine the results of lab or fuzz shards into one report.')
      .argument('<files...>', 'the files written by --results')
      .option(...INCLUDE_LINK_OPTION),
    'results/*.jsonl',
    (options, files) => ({ name: 'join', files, ...options }),
  ),
  defineCommand(
    new Command('list').description('List the presets, fault profiles, mutations, and invariants.'),
    '',
    () => ({ name: 'list' }),
  ),
  defineCommand(new Command(WORKER_COMMAND).argument('[ignored...]'), '', (_, _ignored) => ({
    name: WORKER_COMMAND,
  })),
] as const;

const HELP_FOOTER = `
Example:
  redoscope run first-write --until 20ms

In a checkout, use "npm run --silent sim --" instead of "redoscope".
Results go to standard output. Help, progress, and errors go to standard error.

Exit codes:
  0  Success.
  1  An invariant was violated, a run stalled, or "drill" has a finding.
  2  The command failed, or "join" is missing some results.`;

export function createProgram() {
  const program = new Command('redoscope')
    .description("Simulate Amazon Aurora's distributed storage, deterministically.")
    .usage('<command> [options]')
    .option('-V, --version', "print Redoscope's version")
    .helpCommand('help [command]', 'Show the options of a command, with an example.')
    .addHelpText('after', HELP_FOOTER)
    .configureHelp({ subcommandTerm: (command) => command.name() })
    .configureOutput({ outputError: () => undefined })
    .exitOverride();
  for (const { command } of CLI_COMMANDS)
    program.addCommand(command, { hidden: command.name() === WORKER_COMMAND });
  return program;
}

/** Prints the help of a command to standard error, or the overview if `topic` is not a command. */
export function printHelp(topic: string | undefined): void {
  const program = createProgram();
  const command = program.commands.find((each) => each.name() === topic);
  (command ?? program).outputHelp({ error: true });
}

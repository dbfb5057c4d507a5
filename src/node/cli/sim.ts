#!/usr/bin/env node
/**
 * The entry point of the `redoscope` CLI, which runs the same simulation engine as the web app.
 *
 * `program.ts` defines the commands, `arguments.ts` parses the command line, and each command is
 * implemented in its own file. This file dispatches the command, prints results to standard output
 * and warnings to standard error, and sets the exit code. `shards/` distributes `fuzz` and `lab`
 * across processes and machines.
 */
import { StalledRunError } from '../../scenario/links/stall-link.ts';
import { parseCommandLine } from './arguments.ts';
import { executeCompareCommand } from './compare.ts';
import { jobFromArgv, jobFromCommand } from './create-job.ts';
import { executeDrillCommand } from './drill/drill.ts';
import { formatDrillTable } from './drill/table.ts';
import { executeExportCommand } from './export.ts';
import { executeFuzzCommand } from './fuzz.ts';
import { executeLabCommand } from './lab.ts';
import { executeListCommand } from './list.ts';
import { executeHtmlCommand } from './page/html.ts';
import { executeOpenCommand } from './page/open.ts';
import { type CliCommand, printHelp } from './program.ts';
import { executeRunCommand } from './run.ts';
import { executeSequenceCommand } from './sequence.ts';
import { executeJoinCommand } from './shards/join.ts';
import { runShard, type ShardAssignment } from './shards/run-shard.ts';
import { serveWorkerRequests } from './shards/workers.ts';

const EXIT_OK = 0;
const EXIT_VIOLATION = 1;
const EXIT_ERROR = 2;

const printJson = (value: unknown): void => console.log(JSON.stringify(value, null, 2));

async function main(argv: readonly string[]): Promise<number> {
  // Check the Node version approximately, by testing for `Array.prototype.with`, which Node 20
  // added.
  if (!('with' in Array.prototype))
    return reportError(
      `Redoscope needs Node 20.19+ or 22.12+, but this is ${process.versions.node}.`,
    );
  const command = parseCommandLine(argv);
  try {
    return command.ok ? await dispatchCommand(command.value) : reportError(command.problem);
  } catch (error) {
    if (error instanceof StalledRunError) {
      console.error(`${error.message}\n${error.link}`);
      return EXIT_VIOLATION;
    }
    // System errors, such as a full disk, get a one-line message. Any other error is a bug, so its
    // stack trace is printed.
    if (error instanceof Error && 'syscall' in error) return reportError(`${error.message}.`);
    console.error(error);
    return EXIT_ERROR;
  }
}

function dispatchCommand(command: CliCommand): number | Promise<number> {
  switch (command.name) {
    case 'help':
      printHelp(command.topic);
      return EXIT_OK;
    case 'list':
      printJson(executeListCommand());
      return EXIT_OK;
    case 'open':
      return handleOpen(command);
    case 'compare': {
      const result = executeCompareCommand(command);
      if (!result.ok) return reportError(result.problem);
      for (const remark of result.value.remarks) console.error(remark);
      printJson(result.value.report);
      return EXIT_OK;
    }
    case 'drill':
      return handleDrill(command);
    case 'worker':
      serveWorkerRequests();
      return EXIT_OK;
    case 'lab':
      return handleLab(command);
    case 'fuzz':
      return handleFuzz(command);
    case 'join':
      return handleJoin(command);
    case 'sequence':
      return handleSequence(command);
    case 'export':
      return printExport(executeExportCommand(command), command.out);
    case 'html':
      return printExport(executeHtmlCommand(command), command.out);
    case 'run': {
      const result = executeRunCommand(command);
      if (!result.ok) return reportError(result.problem);
      for (const remark of result.value.remarks) console.error(remark);
      printJson(result.value.report);
      return result.value.report.violations.length > 0 ? EXIT_VIOLATION : EXIT_OK;
    }
  }
}

async function handleOpen(
  command: Extract<CliCommand, { readonly name: 'open' }>,
): Promise<number> {
  const address = await executeOpenCommand(command);
  if (!address.ok) return reportError(address.problem);
  console.log(address.value);
  return EXIT_OK;
}

async function handleDrill(
  command: Extract<CliCommand, { readonly name: 'drill' }>,
): Promise<number> {
  const report = await executeDrillCommand(command);
  if (!report.ok) return reportError(report.problem);
  if (command.table) console.log(formatDrillTable(report.value));
  else printJson(report.value);
  return report.value.findings.length > 0 ? EXIT_VIOLATION : EXIT_OK;
}

function handleSequence(command: Extract<CliCommand, { readonly name: 'sequence' }>): number {
  const result = executeSequenceCommand(command);
  if (!result.ok) return reportError(result.problem);
  for (const remark of result.value.remarks) console.error(remark);
  process.stdout.write(result.value.diagram);
  return EXIT_OK;
}

/**
 * Prints an export's warnings, then writes the export to standard output unless it was already
 * written to `out`.
 */
function printExport(result: ReturnType<typeof executeExportCommand>, out: string | null): number {
  if (!result.ok) return reportError(result.problem);
  const { file, remarks } = result.value;
  for (const remark of remarks) console.error(remark);
  if (out !== null) return EXIT_OK;
  if (typeof file !== 'string' && process.stdout.isTTY)
    return reportError('The output is binary: write it to a file with --out.');
  process.stdout.write(file);
  return EXIT_OK;
}

async function handleLab(command: Extract<CliCommand, { readonly name: 'lab' }>): Promise<number> {
  if (command.share !== null) return handleShard(command, command.share);
  const result = await executeLabCommand(command);
  if (!result.ok) return reportError(result.problem);
  printJson(result.value);
  return EXIT_OK;
}

async function handleFuzz(
  command: Extract<CliCommand, { readonly name: 'fuzz' }>,
): Promise<number> {
  if (command.share !== null) return handleShard(command, command.share);
  const report = await executeFuzzCommand(command);
  if (!report.ok) return reportError(report.problem);
  printJson(report.value);
  return report.value.violations > 0 ? EXIT_VIOLATION : EXIT_OK;
}

type ShardableCommand = Extract<CliCommand, { readonly name: 'lab' | 'fuzz' }>;

async function handleShard(command: ShardableCommand, target: ShardAssignment): Promise<number> {
  const job = jobFromCommand(command);
  if (!job.ok) return reportError(job.problem);
  const result = await runShard(job.value, target, command.workers);
  return result.ok ? EXIT_OK : reportError(result.problem);
}

async function handleJoin({
  files,
}: Extract<CliCommand, { readonly name: 'join' }>): Promise<number> {
  const result = await executeJoinCommand(files, jobFromArgv);
  if (!result.ok) return reportError(result.problem);
  const { report, remarks, isComplete } = result.value;
  for (const remark of remarks) console.error(remark);
  printJson(report);
  if ((report as { readonly violations?: number }).violations) return EXIT_VIOLATION;
  return isComplete ? EXIT_OK : EXIT_ERROR;
}

/**
 * The number of characters kept at each end of an overlong error line, such as one that quotes a
 * long argument.
 */
const KEPT_CHARS_PER_END = 500;

const truncateMiddle = (line: string): string =>
  line.length > 2 * KEPT_CHARS_PER_END
    ? `${line.slice(0, KEPT_CHARS_PER_END)}…${line.slice(-KEPT_CHARS_PER_END)}`
    : line;

function reportError(problem: string): number {
  console.error(problem.split('\n').map(truncateMiddle).join('\n'));
  return EXIT_ERROR;
}

process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  // The reading process may close the pipe early, as `head` does. That is not an error.
  if (error.code === 'EPIPE') process.exit();
  process.exit(reportError(`Cannot write the output: ${error.message}.`));
});
process.exitCode = await main(process.argv.slice(2));

#!/usr/bin/env node
/**
 * The entry point of the `redoscope` CLI, which runs the same simulation engine as the web app.
 *
 * `program.ts` defines the commands, `arguments.ts` parses the command line, and each command is
 * implemented in its own file. This file dispatches the command, prints results to standard output
 * and warnings to standard error, and sets the exit code. `shards/` distributes `fuzz` and `lab`
 * across processes and machines.
 */
import manifest from '../../../package.json' with { type: 'json' };
import { StalledRunError } from '../../scenario/links/stall-link.ts';
import type { Result } from '../../sim/engine/result.ts';
import { RunLimitError } from '../../sim/engine/run-limit.ts';
import { parseCommandLine } from './arguments.ts';
import { executeCompareCommand } from './compare.ts';
import { jobFromArgv, jobFromCommand } from './create-job.ts';
import { executeDrillCommand } from './drill/drill.ts';
import { formatDrillTable } from './drill/table.ts';
import { type ExportOutput, executeExportCommand } from './export.ts';
import { executeFuzzCommand } from './fuzz.ts';
import { executeLabCommand } from './lab.ts';
import { executeListCommand } from './list.ts';
import { UsageError, valueOrThrow } from './option-values.ts';
import { executeHtmlCommand } from './page/html.ts';
import { executeOpenCommand } from './page/open.ts';
import { type CliCommand, printHelp } from './program.ts';
import { executeRunCommand } from './run.ts';
import { executeSequenceCommand } from './sequence.ts';
import { executeJoinCommand } from './shards/join.ts';
import { runShard } from './shards/run-shard.ts';
import { serveWorkerRequests } from './shards/workers.ts';
import { type LinkOption, stallLinkOrReason } from './user-data/exported-link.ts';

const EXIT_OK = 0;
const EXIT_VIOLATION = 1;
const EXIT_ERROR = 2;

const printJson = (value: unknown): void => console.log(JSON.stringify(value, null, 2));

async function main(argv: readonly string[]): Promise<number> {
  if (Number.parseInt(process.versions.node, 10) < 26)
    return reportError(`Redoscope needs Node 26 or newer, but this is ${process.versions.node}.`);
  let linkOption: LinkOption = {};
  try {
    const command = valueOrThrow(parseCommandLine(argv));
    // The fuzzer's runs hold nothing of the user's.
    if (command.name === 'fuzz' || 'includeLink' in command) linkOption = { includeLink: true };
    return await dispatchCommand(command);
  } catch (error) {
    if (error instanceof UsageError || error instanceof RunLimitError)
      return reportError(error.message);
    if (error instanceof StalledRunError) {
      console.error(`${error.message}\n${stallLinkOrReason(error.link, linkOption)}`);
      return EXIT_VIOLATION;
    }
    // System errors, such as a full disk, get a one-line message. Any other error is a bug, so its
    // stack trace is printed.
    if (error instanceof Error && 'syscall' in error) return reportError(`${error.message}.`);
    console.error(error);
    return EXIT_ERROR;
  }
}

/** Prints a command's warnings and returns its output. Throws if the command failed. */
function printRemarks<T extends { readonly remarks: readonly string[] }>(result: Result<T>): T {
  const output = valueOrThrow(result);
  for (const remark of output.remarks) console.error(remark);
  return output;
}

const exitCodeFor = (violations: number): number => (violations > 0 ? EXIT_VIOLATION : EXIT_OK);

async function dispatchCommand(command: CliCommand): Promise<number> {
  if ('share' in command && command.share !== null) {
    const job = valueOrThrow(jobFromCommand(command));
    valueOrThrow(await runShard(job, command.share, command.workers));
    return EXIT_OK;
  }
  switch (command.name) {
    case 'help':
      printHelp(command.topic);
      return EXIT_OK;
    case 'version':
      console.log(manifest.version);
      return EXIT_OK;
    case 'list':
      printJson(executeListCommand());
      return EXIT_OK;
    case 'open':
      console.log(valueOrThrow(await executeOpenCommand(command)));
      return EXIT_OK;
    case 'compare':
      printJson(printRemarks(executeCompareCommand(command)).report);
      return EXIT_OK;
    case 'drill': {
      const report = valueOrThrow(await executeDrillCommand(command));
      if (command.table) console.log(formatDrillTable(report));
      else printJson(report);
      return exitCodeFor(report.findings.length);
    }
    case 'worker':
      serveWorkerRequests();
      return EXIT_OK;
    case 'lab':
      printJson(valueOrThrow(await executeLabCommand(command)));
      return EXIT_OK;
    case 'fuzz': {
      const report = valueOrThrow(await executeFuzzCommand(command));
      printJson(report);
      return exitCodeFor(report.violations);
    }
    case 'join': {
      const { report, isComplete } = printRemarks(
        await executeJoinCommand(command.files, (argv, engine) =>
          jobFromArgv(argv, engine, command),
        ),
      );
      printJson(report);
      if ((report as { readonly violations?: number }).violations) return EXIT_VIOLATION;
      return isComplete ? EXIT_OK : EXIT_ERROR;
    }
    case 'sequence':
      process.stdout.write(printRemarks(executeSequenceCommand(command)).diagram);
      return EXIT_OK;
    case 'export':
      return printExport(executeExportCommand(command), command.out);
    case 'html':
      return printExport(executeHtmlCommand(command), command.out);
    case 'run': {
      const { report } = printRemarks(executeRunCommand(command));
      printJson(report);
      return exitCodeFor(report.violations.length);
    }
  }
}

/**
 * Prints an export's warnings, then writes the export to standard output unless it was already
 * written to `out`.
 */
function printExport(result: Result<ExportOutput>, out?: string): number {
  const { file } = printRemarks(result);
  if (out !== undefined) return EXIT_OK;
  if (typeof file !== 'string' && process.stdout.isTTY)
    return reportError('The output is binary: write it to a file with --out.');
  process.stdout.write(file);
  return EXIT_OK;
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

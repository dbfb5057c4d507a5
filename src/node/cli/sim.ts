#!/usr/bin/env node
/** The command line: the engine of the page, without the page. */
import '../../scenario/load-all-modules.ts';
import { StalledRunError } from '../../scenario/links/stall-link.ts';
import { commandFrom } from './arguments.ts';
import { compareCommand } from './compare.ts';
import { exportCommand } from './export.ts';
import { fuzzCommand } from './fuzz.ts';
import { labCommand } from './lab.ts';
import { list } from './list.ts';
import { htmlCommand } from './page/html.ts';
import { openCommand } from './page/open.ts';
import { type CliCommand, printHelp } from './program.ts';
import { questionIn, questionOf } from './question-of.ts';
import { runCommand } from './run.ts';
import { sequenceCommand } from './sequence.ts';
import { joinCommand } from './shards/join.ts';
import { type Share, shareCommand } from './shards/share.ts';
import { work } from './shards/workers.ts';

const EXIT_OK = 0;
const VIOLATED = 1;
const REFUSED = 2;

const print = (value: unknown): void => console.log(JSON.stringify(value, null, 2));

async function main(argv: readonly string[]): Promise<number> {
  // As old as the oldest that will do, near enough.
  if (!('with' in Array.prototype))
    return refuse(`Redoscope needs Node 20.19+ or 22.12+, but this is ${process.versions.node}.`);
  const command = commandFrom(argv);
  try {
    return command.ok ? await carriedOut(command.value) : refuse(command.problem);
  } catch (error) {
    if (error instanceof StalledRunError) {
      console.error(`${error.message}\n${error.link}`);
      return VIOLATED;
    }
    // A full disk has a sentence of its own. Anything else is a fault of this program, and is told whole.
    if (error instanceof Error && 'syscall' in error) return refuse(`${error.message}.`);
    console.error(error);
    return REFUSED;
  }
}

function carriedOut(command: CliCommand): number | Promise<number> {
  switch (command.name) {
    case 'help':
      printHelp(command.topic);
      return EXIT_OK;
    case 'list':
      print(list());
      return EXIT_OK;
    case 'open':
      return open(command);
    case 'compare': {
      const compared = compareCommand(command);
      if (!compared.ok) return refuse(compared.problem);
      for (const remark of compared.value.remarks) console.error(remark);
      print(compared.value.report);
      return EXIT_OK;
    }
    case 'worker':
      work();
      return EXIT_OK;
    case 'lab':
      return lab(command);
    case 'fuzz':
      return fuzz(command);
    case 'join':
      return joined(command);
    case 'sequence':
      return sequence(command);
    case 'export':
      return handOver(exportCommand(command), command.out);
    case 'html':
      return handOver(htmlCommand(command), command.out);
    case 'run': {
      const finished = runCommand(command);
      if (!finished.ok) return refuse(finished.problem);
      for (const remark of finished.value.remarks) console.error(remark);
      print(finished.value.report);
      return finished.value.report.violations.length > 0 ? VIOLATED : EXIT_OK;
    }
  }
}

async function open(command: Extract<CliCommand, { readonly name: 'open' }>): Promise<number> {
  const address = await openCommand(command);
  if (!address.ok) return refuse(address.problem);
  console.log(address.value);
  return EXIT_OK;
}

function sequence(command: Extract<CliCommand, { readonly name: 'sequence' }>): number {
  const drawn = sequenceCommand(command);
  if (!drawn.ok) return refuse(drawn.problem);
  for (const remark of drawn.value.remarks) console.error(remark);
  process.stdout.write(drawn.value.diagram);
  return EXIT_OK;
}

/** Prints what is not in a file already. */
function handOver(made: ReturnType<typeof exportCommand>, out: string | null): number {
  if (!made.ok) return refuse(made.problem);
  const { file, remarks } = made.value;
  for (const remark of remarks) console.error(remark);
  if (out !== null) return EXIT_OK;
  if (typeof file !== 'string' && process.stdout.isTTY)
    return refuse('The output is binary: write it to a file with --out.');
  process.stdout.write(file);
  return EXIT_OK;
}

async function lab(command: Extract<CliCommand, { readonly name: 'lab' }>): Promise<number> {
  if (command.share !== null) return share(command, command.share);
  const result = await labCommand(command);
  if (!result.ok) return refuse(result.problem);
  print(result.value);
  return EXIT_OK;
}

async function fuzz(command: Extract<CliCommand, { readonly name: 'fuzz' }>): Promise<number> {
  if (command.share !== null) return share(command, command.share);
  const report = await fuzzCommand(command);
  if (!report.ok) return refuse(report.problem);
  print(report.value);
  return report.value.violations > 0 ? VIOLATED : EXIT_OK;
}

type Shareable = Extract<CliCommand, { readonly name: 'lab' | 'fuzz' }>;

async function share(command: Shareable, part: Share): Promise<number> {
  const question = questionOf(command);
  if (!question.ok) return refuse(question.problem);
  const shared = await shareCommand(question.value, part, command.workers);
  return shared.ok ? EXIT_OK : refuse(shared.problem);
}

async function joined({ files }: Extract<CliCommand, { readonly name: 'join' }>): Promise<number> {
  const all = await joinCommand(files, questionIn);
  if (!all.ok) return refuse(all.problem);
  const { report, remarks, isComplete } = all.value;
  for (const remark of remarks) console.error(remark);
  print(report);
  if ((report as { readonly violations?: number }).violations) return VIOLATED;
  return isComplete ? EXIT_OK : REFUSED;
}

/** Of a line that repeats a long word, so much is told at either end. */
const END_LENGTH = 500;

const shortened = (line: string): string =>
  line.length > 2 * END_LENGTH ? `${line.slice(0, END_LENGTH)}…${line.slice(-END_LENGTH)}` : line;

function refuse(problem: string): number {
  console.error(problem.split('\n').map(shortened).join('\n'));
  return REFUSED;
}

process.stdout.on('error', (error: NodeJS.ErrnoException) => {
  // Whoever reads this may have seen enough, as `head` has.
  if (error.code === 'EPIPE') process.exit();
  process.exit(refuse(`Cannot write the output: ${error.message}.`));
});
process.exitCode = await main(process.argv.slice(2));

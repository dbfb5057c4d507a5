import { parseArgs } from 'node:util';
import { parsePosition } from '../../scenario/position.ts';
import type { SequenceSubject } from '../../scenario/sequence/sequence.ts';
import { TOOLS, type Tool } from '../../scenario/tools/tools.ts';
import { ENGINE_VERSION, type EngineVersion } from '../../sim/aurora/settings/engine-version.ts';
import { MUTATIONS, type MutationName } from '../../sim/aurora/settings/mutation-list.ts';
import { bad, good, type Result } from '../../sim/engine/result.ts';
import type { Micros, Position } from '../../sim/engine/time.ts';
import { formatList } from '../../text/format.ts';
import { aimAt } from '../../verify/fuzz/aims.ts';
import type { Task } from '../../verify/fuzz/batch.ts';
import { PROFILES, profileOf } from '../../verify/fuzz/profiles/profiles.ts';
import { engineFrom, LARGEST_SEED, seedFrom, timeFrom } from './option-values.ts';
import { type Spread, spreadFrom } from './shards/spread.ts';
import { WORKER } from './shards/workers.ts';

/** What somebody asked for on the command line. */
export type CliCommand =
  | { readonly name: 'list' }
  | { readonly name: 'help' }
  | { readonly name: 'open'; readonly port: number | null }
  | {
      readonly name: 'compare';
      readonly input: string;
      readonly untilUs: Micros | null;
      readonly seed: number | null;
    }
  | {
      readonly name: 'run';
      readonly input: string;
      readonly untilUs: Micros | null;
      readonly seed: number | null;
      readonly trace: string | null;
      readonly engineOnly: boolean;
      /** Replaces the engine that the run was made with. */
      readonly engine?: EngineVersion;
    }
  | {
      readonly name: 'sequence';
      readonly input: string;
      readonly seed: number | null;
      readonly subject: SequenceSubject;
    }
  | {
      readonly name: 'export';
      readonly input: string;
      readonly tool: Tool;
      readonly seed: number | null;
      readonly fromUs: Micros | null;
      readonly toUs: Micros | null;
      /** The file to write; null for standard output. */
      readonly out: string | null;
    }
  | {
      readonly name: 'html';
      readonly input: string;
      readonly seed: number | null;
      /** The moment that it opens at; null for that of the input. */
      readonly at: Position | null;
      /** The file to write; null for standard output. */
      readonly out: string | null;
    }
  | { readonly name: typeof WORKER }
  | { readonly name: 'join'; readonly files: readonly string[] }
  | ({
      readonly name: 'lab';
      readonly input: string;
      /** In place of what the input asks. */
      readonly ask: string | null;
    } & Spread)
  | ({
      readonly name: 'fuzz';
      readonly from: number;
      readonly to: number;
      readonly faults: string;
      readonly mutations: readonly MutationName[];
      readonly shows?: readonly string[];
      /** An earlier engine to run; absent for the current one. */
      readonly engine?: EngineVersion;
      /** A file that remembers how far it came; null for none. */
      readonly log: string | null;
      /** Whether to print a table as well. */
      readonly table: boolean;
    } & Spread);

const OPTIONS = {
  until: { type: 'string' },
  txn: { type: 'string' },
  from: { type: 'string' },
  to: { type: 'string' },
  seed: { type: 'string' },
  trace: { type: 'string' },
  at: { type: 'string' },
  'engine-only': { type: 'boolean' },
  seeds: { type: 'string' },
  endless: { type: 'boolean' },
  faults: { type: 'string' },
  mutation: { type: 'string' },
  engine: { type: 'string' },
  log: { type: 'string' },
  table: { type: 'boolean' },
  ask: { type: 'string' },
  shard: { type: 'string' },
  results: { type: 'string' },
  workers: { type: 'string' },
  port: { type: 'string' },
  as: { type: 'string' },
  out: { type: 'string' },
  help: { type: 'boolean', short: 'h' },
} as const;

type Values = Parsed['values'];
type Parsed = ReturnType<typeof parseArgs<{ options: typeof OPTIONS; allowPositionals: true }>>;

const SHARED = ['shard', 'results', 'workers'] as const;

/** The options that each command takes. */
const TAKES: Readonly<Record<Exclude<CliCommand['name'], 'help'>, readonly (keyof Values)[]>> = {
  open: ['port'],
  run: ['until', 'seed', 'trace', 'engine-only', 'engine'],
  compare: ['until', 'seed'],
  sequence: ['txn', 'from', 'to', 'seed'],
  export: ['as', 'from', 'to', 'seed', 'out'],
  html: ['at', 'out', 'seed'],
  lab: ['ask', ...SHARED],
  fuzz: ['seeds', 'endless', 'faults', 'mutation', 'engine', 'log', 'table', ...SHARED],
  join: [],
  list: [],
  [WORKER]: [],
};

const COMMANDS = 'open, run, compare, sequence, export, html, lab, fuzz, join, or list';

/** The sentence that says which option is another command's; null where there is none. */
function strangeOption(name: keyof typeof TAKES, values: Values): string | null {
  const known = TAKES[name];
  const other = (Object.keys(values) as (keyof Values)[]).find((option) => !known.includes(option));
  if (other === undefined) return null;
  const takes = formatList(known.map((option) => `--${option}`));
  return takes === ''
    ? `${name} does not accept --${other}.`
    : `${name} does not accept --${other}. It accepts ${takes}.`;
}

/** The command that the words mean, or a sentence saying which of them is wrong. */
export function commandFrom(words: readonly string[]): Result<CliCommand> {
  const parsed = parsedFrom(words);
  if (!parsed.ok) return parsed;
  const { values, positionals } = parsed.value;
  const [name, ...rest] = positionals;
  if (values.help || name === 'help') return good({ name: 'help' });
  if (name === undefined) return bad(`Missing command. Use ${COMMANDS}. See --help.`);
  if (!isCommand(name)) return bad(`"${name}" is not a command. Use ${COMMANDS}.`);
  const strange = strangeOption(name, values);
  if (strange !== null) return bad(strange);
  switch (name) {
    case 'open':
      return openFrom(rest, values);
    case 'run':
      return runFrom(rest, values);
    case 'compare':
      return compareFrom(rest, values);
    case 'sequence':
      return sequenceFrom(rest, values);
    case 'export':
      return exportFrom(rest, values);
    case 'html':
      return htmlFrom(rest, values);
    case 'list':
      return rest[0] === undefined
        ? good({ name })
        : bad(`list takes no arguments, but got "${rest[0]}".`);
    case 'fuzz':
      return fuzzFrom(rest, values);
    case 'lab':
      return labFrom(rest, values);
    case 'join':
      return joinFrom(rest);
    case WORKER:
      return good({ name });
  }
}

function parsedFrom(words: readonly string[]): Result<Parsed> {
  try {
    return good(parseArgs({ args: [...words], options: OPTIONS, allowPositionals: true }));
  } catch (error) {
    // Its first sentence names the option; the rest is advice about quoting.
    const [problem = ''] = (error instanceof Error ? error.message : '').split(/[.\n]/);
    return bad(`${problem}. See --help for the options.`);
  }
}

const isCommand = (name: string): name is keyof typeof TAKES => Object.hasOwn(TAKES, name);

function openFrom([given]: readonly string[], { port }: Values): Result<CliCommand> {
  if (given !== undefined) return bad(`open takes no arguments except --port, but got "${given}".`);
  if (port === undefined) return good({ name: 'open', port: null });
  if (/^\d{1,5}$/.test(port) && Number(port) <= LARGEST_PORT)
    return good({ name: 'open', port: Number(port) });
  return bad(`--port takes a whole number from 0 to ${LARGEST_PORT}, not "${port}".`);
}

function runFrom(rest: readonly string[], values: Values): Result<CliCommand> {
  const [input, extra] = rest;
  if (input === undefined) return bad('Missing scenario: give a file, a link, or a preset name.');
  if (extra !== undefined) {
    return bad(`Expected one scenario, but got "${input}" and "${extra}". Put links in quotes.`);
  }
  const until = timeFrom('--until', values.until);
  if (!until.ok) return until;
  const seed = seedFrom(values.seed);
  if (!seed.ok) return seed;
  const trace = values.trace ?? null;
  if (trace === '') return bad('--trace needs the name of a file to write.');
  const engineOnly = values['engine-only'] ?? false;
  const engine = engineFrom(values.engine);
  if (!engine.ok) return engine;
  const chosen = values.engine === undefined ? {} : { engine: engine.value ?? ENGINE_VERSION };
  return good({
    name: 'run',
    input,
    untilUs: until.value,
    seed: seed.value,
    trace,
    engineOnly,
    ...chosen,
  });
}

function compareFrom(rest: readonly string[], values: Values): Result<CliCommand> {
  const run = runFrom(rest, values);
  if (!run.ok || run.value.name !== 'run') return run;
  const { input, untilUs, seed } = run.value;
  return good({ name: 'compare', input, untilUs, seed });
}

function joinFrom(files: readonly string[]): Result<CliCommand> {
  if (files.length === 0) return bad('Missing files: join needs the files written by --results.');
  return good({ name: 'join', files });
}

function labFrom(rest: readonly string[], values: Values): Result<CliCommand> {
  const run = runFrom(rest, values);
  if (!run.ok || run.value.name !== 'run') return run;
  const spread = spreadFrom(values);
  if (!spread.ok) return spread;
  return good({ name: 'lab', input: run.value.input, ask: values.ask ?? null, ...spread.value });
}

function sequenceFrom(rest: readonly string[], values: Values): Result<CliCommand> {
  const run = runFrom(rest, values);
  if (!run.ok || run.value.name !== 'run') return run;
  const { input, seed } = run.value;
  const subject = subjectFrom(values);
  return subject.ok ? good({ name: 'sequence', input, seed, subject: subject.value }) : subject;
}

function htmlFrom(rest: readonly string[], values: Values): Result<CliCommand> {
  const run = runFrom(rest, values);
  if (!run.ok || run.value.name !== 'run') return run;
  const { at, out } = values;
  if (out === '') return bad('--out needs the name of a file to write.');
  const moment = at === undefined ? good(null) : parsePosition(at);
  if (!moment.ok) return bad(`--at: ${moment.problem}`);
  const { input, seed } = run.value;
  return good({ name: 'html', input, seed, at: moment.value, out: out ?? null });
}

function subjectFrom({ txn, from, to }: Values): Result<SequenceSubject> {
  if (txn !== undefined) {
    if (from !== undefined || to !== undefined)
      return bad(
        'Use either --txn for a transaction, or --from and --to for a time range, but not both.',
      );
    if (!/^\d{1,15}$/.test(txn)) return bad(`--txn takes a whole number, not "${txn}".`);
    return good({ kind: 'transaction', txn: Number(txn) });
  }
  const fromUs = timeFrom('--from', from);
  if (!fromUs.ok) return fromUs;
  const toUs = timeFrom('--to', to);
  if (!toUs.ok) return toUs;
  if (fromUs.value === null || toUs.value === null)
    return bad('Specify a transaction (--txn 9) or a time range (--from 10ms --to 20ms).');
  return good({ kind: 'range', fromUs: fromUs.value, toUs: toUs.value });
}

function exportFrom(rest: readonly string[], values: Values): Result<CliCommand> {
  const run = runFrom(rest, values);
  if (!run.ok || run.value.name !== 'run') return run;
  const { input, seed } = run.value;
  const { as, from, to, out } = values;
  const tool = Object.entries(TOOLS).find(([id]) => id === as)?.[1];
  if (tool === undefined) return bad('Specify a format: --as perfetto or --as shiviz.');
  const fromUs = timeFrom('--from', from);
  if (!fromUs.ok) return fromUs;
  const toUs = timeFrom('--to', to);
  if (!toUs.ok) return toUs;
  if (out === '') return bad('--out needs the name of a file to write.');
  const stretch = { fromUs: fromUs.value, toUs: toUs.value };
  return good({ name: 'export', input, tool, seed, ...stretch, out: out ?? null });
}

const LARGEST_PORT = 65_535;
const SEEDS = { from: 1, to: 1_000 };

/** A broken rule is looked for where it shows soonest, unless somebody says otherwise. */
function aimFrom(
  faults: string | undefined,
  mutation: MutationName | undefined,
): Pick<Task, 'faults' | 'shows'> {
  if (faults !== undefined || mutation === undefined) return { faults: faults ?? 'all' };
  return aimAt(mutation);
}

function fuzzFrom(rest: readonly string[], values: Values): Result<CliCommand> {
  const [extra] = rest;
  if (extra !== undefined) return bad(`fuzz takes only options, but got "${extra}".`);
  const seeds = values.endless && values.seeds === undefined ? ENDLESS : seedsFrom(values.seeds);
  if (!seeds.ok) return seeds;
  const mutation = MUTATIONS.find(({ id }) => id === values.mutation);
  const mutations = mutation === undefined ? [] : [mutation.id];
  const { faults, ...shows } = aimFrom(values.faults, mutation?.id);
  if (faults !== 'all' && profileOf(faults) === undefined) {
    const names = PROFILES.map(({ id }) => id).join(', ');
    return bad(`Unknown fault profile "${faults}". Use "all" or one of: ${names}.`);
  }
  if (values.mutation !== undefined && mutation === undefined) {
    const names = MUTATIONS.map(({ id }) => id).join(', ');
    return bad(`Unknown mutation "${values.mutation}". Use one of: ${names}.`);
  }
  const engine = engineFrom(values.engine);
  if (!engine.ok) return engine;
  const { log = null, table = false } = values;
  const spread = spreadFrom(values);
  if (!spread.ok) return spread;
  const report = { log, table, ...spread.value, ...(engine.value && { engine: engine.value }) };
  return good({ name: 'fuzz', ...seeds.value, faults, mutations, ...shows, ...report });
}

const ENDLESS = good({ from: 1, to: LARGEST_SEED });

function seedsFrom(text: string | undefined): Result<typeof SEEDS> {
  if (text === undefined) return good(SEEDS);
  const [, first = '', last = first] = /^(\d{1,10})(?:\.\.(\d{1,10}))?$/.exec(text) ?? [];
  const from = Number(first);
  const to = Number(last);
  if (first !== '' && from <= to && to <= LARGEST_SEED) return good({ from, to });
  return bad(`--seeds takes a range like 1..1000, not "${text}".`);
}

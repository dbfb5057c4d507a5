/** Parsers for option values. Each throws a `UsageError` if the value is invalid. */
import { findEncodingProblem } from '../../scenario/files/file-text.ts';
import { findTimeLimitProblem, parsePosition } from '../../scenario/position.ts';
import type { SequenceDiagramScope } from '../../scenario/sequence/sequence.ts';
import { TRACE_VIEWERS, type TraceViewer } from '../../scenario/tools/tools.ts';
import {
  ENGINE_VERSION,
  type EngineVersion,
  supportedEngineVersion,
} from '../../sim/aurora/settings/engine-version.ts';
import { PROTOCOL_MUTATIONS } from '../../sim/aurora/settings/mutation-list.ts';
import type { MutationName } from '../../sim/aurora/settings/mutation-names.ts';
import type { Result } from '../../sim/engine/result.ts';
import { endOfInstant, type Micros } from '../../sim/engine/time.ts';
import type { FuzzTask } from '../../verify/fuzz/batch.ts';
import { fuzzTargetForMutation } from '../../verify/fuzz/mutation-targets.ts';
import { FAULT_PROFILES, findFaultProfile } from '../../verify/fuzz/profiles/profiles.ts';
import type { ShardAssignment } from './shards/run-shard.ts';
import { parseShard, SINGLE_SHARD } from './shards/shard.ts';

export const MAX_SEED = 0xffff_ffff;

/** An invalid command line, or a command that cannot be carried out. The message is shown to the user. */
export class UsageError extends Error {}

export function throwUsageError(message: string): never {
  throw new UsageError(message);
}

export const valueOrThrow = <T>(result: Result<T>, prefix = ''): T =>
  result.ok ? result.value : throwUsageError(prefix + result.problem);

export function parseEncoding(name: string): string {
  const problem = findEncodingProblem(name);
  return problem === null ? name : throwUsageError(problem);
}

const integerParser =
  (flag: string, max: number, min = 0) =>
  (text: string): number =>
    /^\d+$/.test(text) &&
    text.length <= String(max).length &&
    Number(text) >= min &&
    Number(text) <= max
      ? Number(text)
      : throwUsageError(`${flag} takes a whole number from ${min} to ${max}, not "${text}".`);

export const parseSeed = integerParser('--seed', MAX_SEED);
export const parsePort = integerParser('--port', 65_535);

export const parseWorkerCount = integerParser('--workers', 1_024, 1);

export const parseTxnId = (text: string): number =>
  /^\d{1,15}$/.test(text)
    ? Number(text)
    : throwUsageError(`--txn takes a whole number, not "${text}".`);

export const filePathParser = (flag: string) => (text: string) =>
  text || throwUsageError(`${flag} needs the name of a file to write.`);

export const positionParser = (flag: string) => (text: string) => {
  const position = valueOrThrow(parsePosition(text), `${flag}: `);
  const problem = findTimeLimitProblem(position);
  return problem === null ? position : throwUsageError(`${flag}: ${problem}`);
};

export const timeParser = (flag: string) => (text: string) => {
  const { timeUs, n } = positionParser(flag)(text);
  if (n === endOfInstant(timeUs).n) return timeUs;
  return throwUsageError(`${flag} takes a time without an event number, like 50ms.`);
};

export function parseEngineVersion(text: string): EngineVersion {
  const version = supportedEngineVersion(Number(text));
  if (text === String(version)) return version;
  return throwUsageError(
    `--engine takes a version from ${supportedEngineVersion(0)} to ${ENGINE_VERSION}, not "${text}".`,
  );
}

export function parseSeedRange(text: string): { readonly from: number; readonly to: number } {
  const [, first = '', last = first] = /^(\d{1,10})(?:\.\.(\d{1,10}))?$/.exec(text) ?? [];
  const [from, to] = [Number(first), Number(last)];
  if (first !== '' && from <= to && to <= MAX_SEED) return { from, to };
  return throwUsageError(`--seeds takes a range like 1..1000, not "${text}".`);
}

const formatIds = (items: readonly { id: string }[]): string =>
  items.map(({ id }) => id).join(', ');

export const parseFaultProfile = (text: string): string =>
  text === 'all' || findFaultProfile(text)
    ? text
    : throwUsageError(
        `Unknown fault profile "${text}". Use "all" or one of: ${formatIds(FAULT_PROFILES)}.`,
      );

export const parseMutationName = (text: string): MutationName =>
  PROTOCOL_MUTATIONS.find(({ id }) => id === text)?.id ??
  throwUsageError(`Unknown mutation "${text}". Use one of: ${formatIds(PROTOCOL_MUTATIONS)}.`);

/**
 * Returns the fault profile and mutations to fuzz. Without `--faults`, a mutation is fuzzed under
 * the profile that exposes it soonest.
 */
export function resolveFuzzTarget(
  faults?: string,
  mutation?: MutationName,
): Omit<FuzzTask, 'from' | 'to'> {
  if (mutation === undefined) return { faults: faults ?? 'all', mutations: [] };
  return {
    ...(faults === undefined ? fuzzTargetForMutation(mutation) : { faults }),
    mutations: [mutation],
  };
}

export const parseExportFormat = (text: string | undefined): TraceViewer =>
  Object.entries(TRACE_VIEWERS).find(([id]) => id === text)?.[1] ??
  throwUsageError('Specify a format: --as perfetto or --as shiviz.');

export function parseSequenceScope(txn?: number, from?: Micros, to?: Micros): SequenceDiagramScope {
  if (txn !== undefined) {
    if (from === undefined && to === undefined) return { kind: 'transaction', txn };
    throwUsageError(
      'Use either --txn for a transaction, or --from and --to for a time range, but not both.',
    );
  }
  if (from !== undefined && to !== undefined) return { kind: 'range', fromUs: from, toUs: to };
  return throwUsageError(
    'Specify a transaction (--txn 9) or a time range (--from 10ms --to 20ms).',
  );
}

/** Returns the shard to run and its results file, or null to run the whole job and print a report. */
export function parseShardAssignment(options: {
  shard?: string;
  results?: string;
  log?: string;
  table?: boolean;
}): ShardAssignment | null {
  const { results, log, table } = options;
  if (results === undefined && options.shard === undefined) return null;
  const shard =
    options.shard === undefined ? SINGLE_SHARD : valueOrThrow(parseShard(options.shard));
  if (!results) throwUsageError('Specify a results file, like --results 3.jsonl.');
  if (log !== undefined || table)
    throwUsageError(
      '--log and --table cannot be combined with --results. Use join to get a report.',
    );
  return { shard, results };
}

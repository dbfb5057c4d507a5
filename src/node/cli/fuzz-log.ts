import { existsSync, readFileSync, realpathSync, renameSync, writeFileSync } from 'node:fs';
import { isRecord } from '../../scenario/json-values.ts';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { EMPTY_FUZZ_TOTALS, type FuzzTotals } from './fuzz-report.ts';

/** How far fuzzing has come. */
export interface FuzzProgress {
  readonly totals: FuzzTotals;
  /** The first seeds of the stretches that are done. */
  readonly done: readonly number[];
}

interface FuzzLogContents extends FuzzProgress {
  readonly engine?: number;
  readonly asked?: FuzzLogParams;
}

const NO_PROGRESS: FuzzProgress = { totals: EMPTY_FUZZ_TOTALS, done: [] };

/** What totals are of: others would be no answer. */
interface FuzzLogParams {
  readonly faults: string;
  readonly mutations: readonly string[];
  readonly shows?: readonly string[];
  readonly engine?: number;
  readonly from: number;
  readonly to: number;
}

/** On such a disk the old file is worth more than half a new one. */
const DISK_FULL_CODES = ['ENOSPC', 'EDQUOT'];

/** A file that remembers how far a command came, for when it is given again, with more seeds or the same. */
export class FuzzProgressLog {
  readonly #path: string;
  readonly #params: FuzzLogParams;
  /** How many seeds are done at a time: what was cut shorter than that cannot be continued. */
  readonly #batchSize: number;

  constructor(path: string, params: FuzzLogParams, batchSize: number) {
    this.#path = existsSync(path) ? realpathSync(path) : path;
    this.#params = params;
    this.#batchSize = batchSize;
  }

  #canResume({ engine, asked: params }: FuzzLogContents): boolean {
    // Logs did not always say what they are of.
    if (params === undefined) return true;
    const current = this.#params;
    const isSame = JSON.stringify({ ...params, to: 0 }) === JSON.stringify({ ...current, to: 0 });
    const extendsRange =
      params.to < current.to && (params.to - params.from + 1) % this.#batchSize === 0;
    return engine === ENGINE_VERSION && isSame && (params.to === current.to || extendsRange);
  }

  read(): Result<FuzzProgress> {
    const path = this.#path;
    let text: string;
    try {
      text = readFileSync(path, 'utf8');
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      return code === 'ENOENT' ? ok(NO_PROGRESS) : err(`${path} cannot be read: ${message}.`);
    }
    const log = tryParseLog(text);
    if (log === null) return err(`${path} is not a fuzz log: remove it, or choose another file.`);
    if (this.#canResume(log)) return ok({ totals: log.totals, done: log.done });
    return err(
      `${path} was written with different options or by another version of Redoscope: choose another file.`,
    );
  }

  /** Answers with the sentence that says why it cannot, or null. What was there stays until the new one is whole. */
  write(progress: FuzzProgress): string | null {
    const path = this.#path;
    const text = JSON.stringify({ engine: ENGINE_VERSION, asked: this.#params, ...progress });
    try {
      replaceFile(path, text);
      return null;
    } catch (error) {
      return `${path} cannot be written: ${(error as Error).message}.`;
    }
  }
}

function replaceFile(path: string, text: string): void {
  try {
    writeFileSync(`${path}.new`, text);
    renameSync(`${path}.new`, path);
  } catch (error) {
    // Some files can only be written where they are.
    if (DISK_FULL_CODES.includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
    writeFileSync(path, text);
  }
}

function tryParseLog(text: string): FuzzLogContents | null {
  try {
    const log: unknown = JSON.parse(text);
    const isLog = isRecord(log) && isRecord(log['totals']) && Array.isArray(log['done']);
    return isLog ? (log as unknown as FuzzLogContents) : null;
  } catch {
    return null;
  }
}

import { existsSync, readFileSync, realpathSync, renameSync, writeFileSync } from 'node:fs';
import { isRecord } from '../../scenario/plain.ts';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { NO_RUNS, type Totals } from './fuzz-report.ts';

/** How far fuzzing has come. */
export interface FuzzProgress {
  readonly totals: Totals;
  /** The first seeds of the stretches that are done. */
  readonly done: readonly number[];
}

interface Log extends FuzzProgress {
  readonly engine?: number;
  readonly asked?: FuzzLogParams;
}

const FRESH: FuzzProgress = { totals: NO_RUNS, done: [] };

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
const FULL = ['ENOSPC', 'EDQUOT'];

/** A file that remembers how far a command came, for when it is given again, with more seeds or the same. */
export class FuzzLog {
  readonly #path: string;
  readonly #params: FuzzLogParams;
  /** How many seeds are done at a time: what was cut shorter than that cannot be continued. */
  readonly #stretch: number;

  constructor(path: string, params: FuzzLogParams, stretch: number) {
    this.#path = existsSync(path) ? realpathSync(path) : path;
    this.#params = params;
    this.#stretch = stretch;
  }

  #continues({ engine, asked: params }: Log): boolean {
    // Logs did not always say what they are of.
    if (params === undefined) return true;
    const now = this.#params;
    const isSame = JSON.stringify({ ...params, to: 0 }) === JSON.stringify({ ...now, to: 0 });
    const isLonger = params.to < now.to && (params.to - params.from + 1) % this.#stretch === 0;
    return engine === ENGINE_VERSION && isSame && (params.to === now.to || isLonger);
  }

  read(): Result<FuzzProgress> {
    const path = this.#path;
    let text: string;
    try {
      text = readFileSync(path, 'utf8');
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException;
      return code === 'ENOENT' ? ok(FRESH) : err(`${path} cannot be read: ${message}.`);
    }
    const log = parsed(text);
    if (log === null) return err(`${path} is not a fuzz log: remove it, or choose another file.`);
    if (this.#continues(log)) return ok({ totals: log.totals, done: log.done });
    return err(
      `${path} was written with different options or by another version of Redoscope: choose another file.`,
    );
  }

  /** Answers with the sentence that says why it cannot, or null. What was there stays until the new one is whole. */
  write(progress: FuzzProgress): string | null {
    const path = this.#path;
    const text = JSON.stringify({ engine: ENGINE_VERSION, asked: this.#params, ...progress });
    try {
      replace(path, text);
      return null;
    } catch (error) {
      return `${path} cannot be written: ${(error as Error).message}.`;
    }
  }
}

function replace(path: string, text: string): void {
  try {
    writeFileSync(`${path}.new`, text);
    renameSync(`${path}.new`, path);
  } catch (error) {
    // Some files can only be written where they are.
    if (FULL.includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
    writeFileSync(path, text);
  }
}

function parsed(text: string): Log | null {
  try {
    const log: unknown = JSON.parse(text);
    const isLog = isRecord(log) && isRecord(log['totals']) && Array.isArray(log['done']);
    return isLog ? (log as unknown as Log) : null;
  } catch {
    return null;
  }
}

import { existsSync, readFileSync, realpathSync, renameSync, writeFileSync } from 'node:fs';
import { isRecord } from '../../base/json-values.ts';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import type { FuzzTask } from '../../verify/fuzz/batch.ts';
import { EMPTY_FUZZ_TOTALS, type FuzzTotals } from './fuzz-report.ts';

/** The saved progress of a `fuzz` command. */
export interface FuzzProgress {
  readonly totals: FuzzTotals;
  /** The first seed of each completed batch. */
  readonly done: readonly number[];
}

interface FuzzLogContents extends FuzzProgress {
  readonly engine?: number;
  /** The options that the log was written with. Its totals are valid only for these. */
  readonly asked?: FuzzTask;
}

const NO_PROGRESS: FuzzProgress = { totals: EMPTY_FUZZ_TOTALS, done: [] };

/**
 * Error codes for a full disk. After one of these, writing in place could replace a good log with a
 * truncated one.
 */
const DISK_FULL_CODES = ['ENOSPC', 'EDQUOT'];

/**
 * A file that records the progress of a `fuzz` command, so that a rerun with the same or a longer
 * seed range can resume.
 */
export class FuzzProgressLog {
  readonly #path: string;
  readonly #params: FuzzTask;
  /**
   * The number of seeds per batch. A log can be resumed with a longer seed range only if its own
   * range was a whole number of batches.
   */
  readonly #batchSize: number;

  constructor(path: string, params: FuzzTask, batchSize: number) {
    this.#path = existsSync(path) ? realpathSync(path) : path;
    this.#params = params;
    this.#batchSize = batchSize;
  }

  #canResume({ engine, asked: params }: FuzzLogContents): boolean {
    // Logs from older releases do not record their options, so they are accepted unchecked.
    if (params === undefined) return true;
    const current = this.#params;
    const isSame = optionsKey(params, engine) === optionsKey(current, ENGINE_VERSION);
    const extendsRange =
      params.to < current.to && (params.to - params.from + 1) % this.#batchSize === 0;
    return isSame && (params.to === current.to || extendsRange);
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

  /** Saves progress, atomically where possible. Returns an error message, or null on success. */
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

/** Options that name no engine use the one of their release, so `--engine` resumes an older release's log. */
const optionsKey = ({ engine, ...options }: FuzzTask, defaultEngine?: number): string =>
  JSON.stringify({ ...options, to: 0, engine: engine ?? defaultEngine });

function replaceFile(path: string, text: string): void {
  try {
    writeFileSync(`${path}.new`, text);
    renameSync(`${path}.new`, path);
  } catch (error) {
    // Some files cannot be replaced by a rename, so fall back to writing in place unless the disk
    // is full.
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

import { existsSync, readFileSync, realpathSync, renameSync, writeFileSync } from 'node:fs';
import { max, min } from 'd3-array';
import * as v from 'valibot';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import type { FuzzTask } from '../../verify/fuzz/batch.ts';
import { EMPTY_FUZZ_TOTALS, type FuzzTotals } from './fuzz-report.ts';

export interface FuzzProgress {
  readonly totals: FuzzTotals;
  /** The first seed of each completed batch. */
  readonly done: readonly number[];
}

interface FuzzLogContents extends FuzzProgress {
  /** The engine of the release that wrote the log. */
  readonly engine: number;
  /** The options that the log was written with. Its totals are valid only for these. */
  readonly asked: FuzzTask;
}

type StoredLog = FuzzLogContents | (FuzzProgress & { readonly asked?: undefined });

const storedLogSchema = v.looseObject({
  asked: v.optional(v.looseObject({ from: v.number(), to: v.number() })),
  totals: v.looseObject({ runs: v.number(), thousands: v.array(v.number()) }),
  done: v.array(v.number()),
});

/** Logs of this engine and earlier ones may lack `engine` and `asked`. */
const LAST_ENGINE_WITH_BARE_LOGS = 3;

export const NO_PROGRESS: FuzzProgress = { totals: EMPTY_FUZZ_TOTALS, done: [] };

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

  /** Gives a log without options the current ones, except where its progress contradicts them. */
  #migrate(log: StoredLog): FuzzLogContents {
    if (log.asked) return log;
    const { totals, done } = log;
    const { engine = ENGINE_VERSION, ...current } = this.#params;
    const first = min(done) ?? current.from;
    const isAligned = first >= current.from && (first - current.from) % this.#batchSize === 0;
    // Only the last batch of a range can be partial.
    const shortBy = done.length * this.#batchSize - totals.runs;
    const lastSeed = (max(done) ?? -Infinity) + this.#batchSize - 1 - shortBy;
    const asked = {
      ...current,
      from: isAligned ? current.from : first,
      to: shortBy > 0 ? lastSeed : Math.max(lastSeed, current.to),
      faults: current.faults === 'all' ? 'all' : (totals.first?.profile ?? current.faults),
    };
    return { engine: Math.min(engine, LAST_ENGINE_WITH_BARE_LOGS), asked, totals, done };
  }

  #canResume({ engine, asked: params }: FuzzLogContents): boolean {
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
    if (this.#canResume(this.#migrate(log))) return ok({ totals: log.totals, done: log.done });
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
const optionsKey = ({ engine, ...options }: FuzzTask, defaultEngine: number): string =>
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

function tryParseLog(text: string): StoredLog | null {
  try {
    const log: unknown = JSON.parse(text);
    return v.is(storedLogSchema, log) ? (log as unknown as StoredLog) : null;
  } catch {
    return null;
  }
}

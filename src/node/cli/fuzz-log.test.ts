import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { ENGINE_VERSION } from '../../sim/aurora/settings/engine-version.ts';
import type { FuzzTask } from '../../verify/fuzz/batch.ts';
import { FuzzProgressLog } from './fuzz-log.ts';
import { EMPTY_FUZZ_TOTALS } from './fuzz-report.ts';

const folder = mkdtempDisposableSync(join(tmpdir(), 'redoscope-'));
afterAll(folder.remove);
const path = join(folder.path, 'log.json');

const TASK: FuzzTask = { from: 1, to: 200, faults: 'all', mutations: [] };
const REFUSED = { problem: expect.stringMatching(/was written with different options/) };

function openLog(contents: object, options: Partial<FuzzTask>): FuzzProgressLog {
  writeFileSync(path, JSON.stringify(contents));
  return new FuzzProgressLog(path, { ...TASK, ...options }, 40);
}

const progressOf = (runs: number, done: readonly number[], totals = {}) => ({
  totals: { ...EMPTY_FUZZ_TOTALS, runs, ...totals },
  done,
});

describe('a log that records no options', () => {
  const read = (contents: object, options: Partial<FuzzTask> = {}) =>
    openLog(contents, { engine: 2, ...options }).read();

  it.each([2, 3] as const)('resumes with engine %i, and is saved in today’s form', (engine) => {
    const progress = progressOf(80, [81, 41]);
    const log = openLog(progress, { engine });
    expect(log.read()).toEqual({ ok: true, value: progress });
    log.write(progress);
    expect(JSON.parse(readFileSync(path, 'utf8'))).toMatchObject({ asked: { ...TASK, engine } });
  });

  it('does not resume with an engine that came later', () => {
    expect(openLog(progressOf(40, [1]), {}).read()).toMatchObject(REFUSED);
    expect(read(progressOf(40, [1]), { engine: 4 })).toMatchObject(REFUSED);
  });

  it.each([{ from: 2 }, { from: 41 }, { to: 40 }, { to: 79 }])('does not resume %o', (seeds) => {
    expect(read(progressOf(80, [1, 41]), seeds)).toMatchObject(REFUSED);
  });

  it('cannot be extended beyond a partial batch', () => {
    expect(read(progressOf(50, [41, 1]), { to: 50 }).ok).toBe(true);
    expect(read(progressOf(50, [41, 1]), { to: 80 })).toMatchObject(REFUSED);
  });

  it('does not resume with a profile other than that of its failure', () => {
    const first = { seed: 3, profile: 'network', violation: { invariant: 'I13' } };
    const results = ['network', 'all', 'swarm'].map(
      (faults) => read(progressOf(40, [1], { violations: 1, first }), { faults }).ok,
    );
    expect(results).toEqual([true, true, false]);
  });
});

it('resumes a log of every engine with that engine', () => {
  const progress = progressOf(40, [1]);
  for (let engine = 3; engine <= ENGINE_VERSION; engine++) {
    const log = openLog({ engine, asked: TASK, ...progress }, { engine } as Partial<FuzzTask>);
    expect(log.read()).toEqual({ ok: true, value: progress });
  }
});

it.each([
  { totals: {}, done: [] },
  { totals: EMPTY_FUZZ_TOTALS, done: ['1'] },
  { ...progressOf(0, []), asked: null },
])('refuses a damaged log', (contents) => {
  expect(openLog(contents, { engine: 2 }).read()).toMatchObject({
    problem: expect.stringMatching(/is not a fuzz log/),
  });
});

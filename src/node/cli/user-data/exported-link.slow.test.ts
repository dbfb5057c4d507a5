import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { serializeScenarioFile } from '../../../scenario/files/file.ts';
import { decodeLink } from '../../../scenario/links/link.ts';
import { DEFAULT_RUN } from '../../../scenario/presets.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { bundledCliPath } from '../long-running/program.testkit.ts';

const folder = mkdtempSync(join(tmpdir(), 'redoscope-'));
const file = join(folder, 'people.json');

beforeAll(() => {
  const rows = Array.from({ length: 30 }, (_, i) => [i + 1, `user${i}@example.com`]);
  const table = { database: 'shop', table: 'orders' };
  const statements = [{ kind: 'insert', table, columns: null, rows, onDuplicate: [] }] as const;
  const act: Act = { op: 'sql', session: 101, endpoint: 'W', statements, text: '' };
  const interventions = [{ at: { timeUs: 1_000, n: 0 }, act }];
  writeFileSync(file, serializeScenarioFile({ ...DEFAULT_RUN, interventions }));
  bundledCliPath();
}, 120_000);

afterAll(() => rmSync(folder, { recursive: true }));

const sim = (...args: readonly string[]) =>
  spawnSync(process.execPath, [bundledCliPath(), ...args], { encoding: 'latin1' });

function countEmails(text: string): number {
  const links = (text.match(/#v1\.[\w.-]+/g) ?? []).map((link) => JSON.stringify(decodeLink(link)));
  return new Set([text, ...links].join().match(/user\d+@/g)).size;
}

const LAB = ['--ask', 'rules?of=4/6&runs=20&fails=by-hand&after=20', '--workers', '1'];

function expectLinkOnlyOnRequest(...args: readonly string[]): void {
  const { stdout, stderr, status } = sim(...args);
  expect(status).toBe(0);
  expect(stdout + stderr).not.toContain('#v1.');
  expect(countEmails(stdout + stderr)).toBe(0);
  expect(stderr).toContain('includes 30 imported rows. Add it with --include-link.');
  expect(countEmails(sim(...args, '--include-link').stdout)).toBe(30);
}

it.each([
  ['sequence', '--from', '0ms', '--to', '10ms'],
  ['export', '--as', 'shiviz', '--to', '10ms'],
  ['export', '--as', 'perfetto', '--to', '10ms'],
  ['lab', ...LAB],
])(
  '%s %s %s holds the imported rows only with --include-link',
  (command, ...options) => {
    expectLinkOnlyOnRequest(command, file, ...options);
  },
  120_000,
);

it('says what a results file includes, and keeps that out of the joined report', () => {
  const results = join(folder, 'results.jsonl');
  const { stderr } = sim('lab', file, ...LAB, '--results', results);
  expect(stderr).toContain('The results file includes 30 imported rows.');
  expectLinkOnlyOnRequest('join', results);
}, 120_000);

it('says what a trace includes', () => {
  const trace = join(folder, 'trace.jsonl');
  const { stdout, stderr } = sim('run', file, '--until', '10ms', '--trace', trace);
  expect(stderr).toContain('The trace includes 30 imported rows.');
  expect([countEmails(readFileSync(trace, 'utf8')), countEmails(stdout)]).toEqual([30, 0]);
}, 120_000);

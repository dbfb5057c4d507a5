/** Applies the worked examples of the contributor's guide to a copy of the sources, and runs their tests. */
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { examplesIn } from './docs.testkit.ts';

const PAGE = 'docs/CONTRIBUTING.md';
const SOURCES = ['src', 'scripts', 'docs', 'package.json', 'tsconfig.json', 'vite.config.ts'];

/**
 * Applies a diff that consists of a `+++ path` line and one hunk. The hunk has no line numbers, so its
 * context must occur exactly once in the file. A hunk without context creates the file.
 */
function applyDiff(root: string, diff: string): void {
  const [header = '', ...lines] = diff.trimEnd().split('\n');
  const path = join(root, header.replace('+++ ', ''));
  const textWithout = (sign: string): string =>
    lines.flatMap((line) => (line.startsWith(sign) ? [] : `${line.slice(1)}\n`)).join('');
  const [before, after] = [textWithout('+'), textWithout('-')];
  // A contributor who follows the guide has already made this change.
  if (existsSync(path) && readFileSync(path, 'utf8').includes(after)) return;
  if (before === '') {
    expect(existsSync(path), `${header} must be a new file`).toBe(false);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, after);
    return;
  }
  const parts = readFileSync(path, 'utf8').split(before);
  expect(parts.length - 1, `Matches for the context of ${header} in ${PAGE}`).toBe(1);
  writeFileSync(path, parts.join(after));
}

it.each([
  ['fault', 'slow-zone', 'slow-zone.test.ts'],
  ['question', 'questions/steps', 'disk: no caption'],
])(
  'the example %s passes the tests that the guide says to run',
  (_, firstFilter, passed) => {
    const root = mkdtempSync(join(tmpdir(), 'redoscope-contributing-'));
    onTestFinished(() => rmSync(root, { recursive: true }));
    for (const path of SOURCES) cpSync(path, join(root, path), { recursive: true });
    symlinkSync(resolve('node_modules'), join(root, 'node_modules'));
    for (const diff of examplesIn(PAGE, 'diff')) applyDiff(root, diff);

    const [, filters = ''] =
      new RegExp(`\`npx vitest run (${firstFilter}[^\`]*)\``).exec(readFileSync(PAGE, 'utf8')) ??
      [];
    expect(filters).not.toBe('');
    const options = ['--maxWorkers=1', '--no-cache', '--reporter=verbose'];
    const { status, stdout, stderr } = spawnSync(
      process.execPath,
      [resolve('node_modules/vitest/vitest.mjs'), 'run', ...options, ...filters.split(' ')],
      { cwd: root, encoding: 'utf8', timeout: 290_000 },
    );
    expect(status, stdout + stderr).toBe(0);
    expect(stdout).toMatch(new RegExp(`✓.*${passed}`));
  },
  300_000,
);

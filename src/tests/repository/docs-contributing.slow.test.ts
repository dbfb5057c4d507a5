/** Applies the worked examples of the contributor's guide to a copy of the sources, then compiles and tests them. */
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
const DIFFS = examplesIn(PAGE, 'diff');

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

/** Returns the arguments of the guide's Vitest command that starts with `firstFilter`. */
function argumentsInGuide(firstFilter: string): readonly string[] {
  const command = new RegExp(`\`npx vitest run (${firstFilter}[^\`]*)\``);
  const [, text = ''] = command.exec(readFileSync(PAGE, 'utf8')) ?? [];
  expect(text).not.toBe('');
  return text.split(' ');
}

/** Returns the folder of a temporary copy of the sources, with the diffs applied. */
function copyWith(diffs: readonly string[]): string {
  const root = mkdtempSync(join(tmpdir(), 'redoscope-contributing-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const path of SOURCES) cpSync(path, join(root, path), { recursive: true });
  symlinkSync(resolve('node_modules'), join(root, 'node_modules'));
  for (const diff of diffs) applyDiff(root, diff);
  return root;
}

/** Type-checks the paths in `include`, and what they import, with the diffs applied. */
function typeCheck(diffs: readonly string[], include: readonly string[]) {
  const root = copyWith(diffs);
  writeFileSync(join(root, 'check.json'), JSON.stringify({ extends: './tsconfig.json', include }));
  return spawnSync(
    process.execPath,
    [resolve('node_modules/typescript/bin/tsc'), '-p', 'check.json'],
    {
      cwd: root,
      encoding: 'utf8',
      timeout: 290_000,
    },
  );
}

/** Runs Vitest on a copy of the sources with all examples applied, and returns its report. */
function testExamples(args: readonly string[]): string {
  const root = copyWith(DIFFS);
  // Each worker would load the app again, and projects ignore the `--maxWorkers` option.
  const env = { ...process.env, VITEST_MAX_WORKERS: '1' };
  const options = ['--no-cache', '--reporter=verbose'];
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [resolve('node_modules/vitest/vitest.mjs'), 'run', ...options, ...args],
    { cwd: root, env, encoding: 'utf8', timeout: 290_000 },
  );
  expect(status, stdout + stderr).toBe(0);
  return stdout;
}

it('the examples compile', () => {
  const { status, stdout, stderr } = typeCheck(DIFFS, ['src']);
  expect(status, stdout + stderr).toBe(0);
}, 300_000);

it('the compiler asks for each trait of a new act', () => {
  const diffs = [
    "+++ src/sim/aurora/intervention.ts\n export type Act =\n+  | { readonly op: 'flood' }",
    "+++ src/scenario/acts/power.ts\n+  flood: { fields: {}, describe: () => '', flagText: () => '' },\n   'restore-zone': {",
  ];
  const traitCounts = {
    'analysis/account/without/act-effect': 2,
    'analysis/account/words/action-effects': 1,
    'analysis/account/words/titles': 1,
    'lessons/captions/stepper/acts': 1,
    'scenario/acts/preconditions': 1,
    'scenario/acts/takes-offline': 1,
    'scenario/compare/aurora-only': 1,
    'scenario/compare/counterpart': 1,
    'sim/aurora/aurora-acts': 1,
    'app/sandbox/answers/answer-act': 2,
    'app/sandbox/clock/consequence-captions': 1,
    'app/sandbox/healing/aftermath': 2,
  };
  const { stdout } = typeCheck(
    diffs,
    Object.keys(traitCounts).map((file) => `src/${file}.ts`),
  );
  const files = [...stdout.matchAll(/^src\/(\S+)\.ts\(/gm)].map(([, file]) => file);
  for (const [file, count] of Object.entries(traitCounts))
    expect(
      files.filter((each) => each === file).length,
      `${file}\n${stdout}`,
    ).toBeGreaterThanOrEqual(count);
  expect(stdout).toMatch(/'isFault' is missing/);
}, 300_000);

it('the example control and fault pass the tests that the guide says to run', () => {
  const report = testExamples(['skip-button', 'slow-zone'].flatMap(argumentsInGuide));
  expect(report).toMatch(/✓.*skip-button.test.tsx/);
  expect(report).toMatch(/✓.*slow-zone.test.ts/);
}, 300_000);

// Loading the app takes most of the time, so these two examples share a process.
it('the example question passes its tests, and the changed step those of the story’s captions', () => {
  const storyFiles = argumentsInGuide('story/').filter((text) => text !== '--update=true');
  const storyTests = ['keeps each caption short', 'gives every step a subject'];
  const question = argumentsInGuide('questions/steps');
  const namePattern = [question.at(-1), ...storyTests].join('|');
  const report = testExamples([...storyFiles, ...question.with(-1, namePattern)]);
  for (const name of ['disk: no caption', ...storyTests])
    expect(report).toMatch(new RegExp(`✓.*${name}`));
}, 300_000);

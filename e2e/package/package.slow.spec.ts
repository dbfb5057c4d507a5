import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { expect, test } from '@playwright/test';
import { DOC_PAGES, examplesIn, isNodeExample } from '../../src/tests/repository/docs.testkit.ts';
import { childEnv, runProgram } from './run-program.ts';

/**
 * Tests the package as a user would install it: packed from this checkout and installed into an
 * empty folder.
 */
test.describe.configure({ mode: 'serial' });

let cwd = '';
test.beforeAll(async () => {
  test.slow();
  cwd = mkdtempSync(join(tmpdir(), 'redoscope-'));
  await runProgram(resolve('node_modules/.bin/vite'), [
    'build',
    '--config',
    'src/node/package/package.config.ts',
    '--logLevel',
    'warn',
  ]);
  // Skip the pack scripts, because the page has already been built for the other tests.
  const packed = await runProgram('npm', ['pack', '--ignore-scripts', '--pack-destination', cwd]);
  writeFileSync(join(cwd, 'package.json'), '{ "type": "module" }');
  const offlineFlags = ['--offline', '--no-audit', '--no-fund'];
  await runProgram('npm', ['install', ...offlineFlags, `./${packed.trim()}`], { cwd });
});
test.afterAll(() => rmSync(cwd, { recursive: true }));

const redoscope = (...args: readonly string[]) =>
  runProgram(join(cwd, 'node_modules/.bin/redoscope'), args, { cwd, maxBuffer: 2 ** 22 });

test('the CLI runs a scenario, and fuzzes in child processes', async () => {
  const report = JSON.parse(await redoscope('run', 'first-write', '--until', '20ms'));
  expect(report).toMatchObject({ scenario: 'first-write', violations: [] });
  const fuzzed = JSON.parse(await redoscope('fuzz', '--seeds', '1', '--faults', 'network'));
  expect(fuzzed).toMatchObject({ runs: 1, violations: 0 });
});

test('the CLI prints a web page, or writes it to a file', async () => {
  await redoscope('html', 'quiet', '--out', 'run.html');
  const printed = await redoscope('html', 'quiet');
  expect(printed).toContain('</html>');
  expect(readFileSync(join(cwd, 'run.html'), 'utf8')).toBe(printed);
});

test('the links of the README and the manual work in the package', () => {
  const root = join(cwd, 'node_modules/redoscope');
  const pages = DOC_PAGES.filter((page) => !/architecture|decisions|verification/.test(page));
  const targets = pages.flatMap((page) =>
    [...readFileSync(join(root, page), 'utf8').matchAll(/\]\((?!https?:)([^)#]+)/g)].map(
      ([, path = '']) => join(dirname(page), path),
    ),
  );
  expect(targets).toContain('src/sim/aurora/volume/quorum.ts');
  expect(targets.filter((path) => !existsSync(join(root, path)))).toEqual([]);
});

test('the CLI serves the page, and both have the version of the package', async ({ page }) => {
  const { version } = JSON.parse(readFileSync('package.json', 'utf8'));
  expect(await redoscope('--version')).toBe(`${version}\n`);
  const command = join(cwd, 'node_modules/redoscope/lib/command.js');
  const server = spawn(process.execPath, [command, 'open', '--port', '0'], { env: childEnv });
  try {
    const [url] = await once(server.stdout, 'data');
    await page.goto(String(url).trim());
    const served = page.evaluate(async () => {
      await window.redoscope!.ready;
      return window.redoscope!.version;
    });
    expect(await served).toBe(version);
  } finally {
    server.kill();
  }
});

test('the library also runs in a browser', async ({ page }) => {
  await page.route('**/lib/*', (route) => {
    const { pathname } = new URL(route.request().url());
    return route.fulfill({ path: join(cwd, 'node_modules/redoscope', pathname) });
  });
  await page.goto('/lib/redoscope.js');
  const hash = await page.evaluate(async () => {
    const run = (await import(location.href)).open('first-write');
    run.seek(20_000);
    return run.hash();
  });
  expect(JSON.parse(await redoscope('run', 'first-write', '--until', '20ms'))).toMatchObject({
    hash,
  });
});

test('the prepare script is included and does nothing in a built package', async () => {
  const args = ['run', '--silent', 'prepare', '--prefix', 'node_modules/redoscope'];
  expect(await runProgram('npm', args, { cwd })).toBe('');
});

const examples = examplesIn('docs/console.md', 'js').filter(isNodeExample);

for (const [i, code] of examples.entries())
  test(`documentation example ${i + 1} prints the output stated in its comments`, async () => {
    writeFileSync(join(cwd, `example-${i}.js`), code);
    const printed = await runProgram(process.execPath, [`example-${i}.js`], { cwd });
    const expectedLines = [...code.matchAll(/\/\/ (.*)/g)].map(([, line]) => line);
    expect(expectedLines.length).toBeGreaterThan(0);
    expect(printed.trimEnd().split('\n')).toEqual(expectedLines);
  });

test('the examples and the type declarations compile in strict mode', async () => {
  const files = examples.map((code, i) => {
    writeFileSync(join(cwd, `example-${i}.ts`), code);
    return `example-${i}.ts`;
  });
  const types = ['--types', 'node', '--typeRoots', resolve('node_modules/@types')];
  const strict = ['--noEmit', '--strict', '--module', 'nodenext', '--target', 'es2023'];
  await runProgram(resolve('node_modules/.bin/tsc'), [...strict, ...types, ...files], { cwd });
});

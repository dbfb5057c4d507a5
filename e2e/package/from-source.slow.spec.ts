import { cpSync, mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from '@playwright/test';
import { runProgram } from './run-program.ts';

const readJson = (path: string) => JSON.parse(readFileSync(path, 'utf8'));
const { name, version, bin, files, scripts, allowScripts } = readJson('package.json');
const OFFLINE_FLAGS = ['--offline', '--no-audit', '--no-fund'];

/**
 * A minimal package that uses Redoscope's install scripts but builds instantly. As in Redoscope,
 * its build tool is a dev dependency.
 */
const MINIMAL_PACKAGE = {
  'package.json': JSON.stringify({
    ...{ name, version, bin, files },
    scripts: { prepare: scripts.prepare, prepack: 'tool' },
    devDependencies: { tool: 'file:tool' },
  }),
  'tool/package.json': JSON.stringify({ name: 'tool', version, bin: 'tool.js' }),
  'tool/tool.js': "#!/usr/bin/env node\nrequire('fs').cpSync('src', 'lib', { recursive: true });",
  'src/command.js': "#!/usr/bin/env node\nconsole.log('built');",
};

async function createMinimalPackage(cwd: string): Promise<string> {
  for (const [path, text] of Object.entries(MINIMAL_PACKAGE)) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  }
  for (const path of ['scripts/setup/install.mjs', 'scripts/setup/prepare.mjs'])
    cpSync(path, join(cwd, path));
  await runProgram(
    'npm',
    ['install', '--package-lock-only', '--ignore-scripts', ...OFFLINE_FLAGS],
    {
      cwd,
    },
  );
  const author = ['-c', 'user.name=Test', '-c', 'user.email=test@example.org'];
  for (const args of [['init'], ['add', '.'], [...author, 'commit', '--no-gpg-sign', '-m', name]])
    await runProgram('git', args, { cwd });
  return cwd;
}

/**
 * Installs the package globally under a temporary prefix, runs its command and returns the output.
 */
async function installGlobally(source: string, allowFlag: string): Promise<string> {
  const prefix = test.info().outputPath('global');
  const globalFlags = ['--global', '--prefix', prefix, allowFlag];
  await runProgram('npm', ['install', ...globalFlags, ...OFFLINE_FLAGS, source]);
  return runProgram(join(prefix, process.platform === 'win32' ? '' : 'bin', name), []);
}

test('a global install from a git repository builds the package, even over an earlier install', async () => {
  const source = `git+${pathToFileURL(await createMinimalPackage(test.info().outputPath('repository')))}`;
  for (let i = 0; i < 2; i++)
    expect(await installGlobally(source, '--allow-git=all')).toBe('built\n');
});

test('a global install from a folder builds the package and links to that folder', async () => {
  const folder = await createMinimalPackage(test.info().outputPath('folder'));
  expect(await installGlobally(folder, `--allow-scripts=${folder}`)).toBe('built\n');
  const modules = await runProgram('npm', [
    'root',
    '-g',
    '--prefix',
    test.info().outputPath('global'),
  ]);
  expect(realpathSync(join(modules.trim(), name))).toBe(realpathSync(folder));
});

test('allowScripts lists every dependency that has an install script', () => {
  const { packages } = readJson('package-lock.json');
  const withScripts = Object.keys(packages)
    .filter((path) => packages[path].hasInstallScript)
    .map((path) => path.split('node_modules/').at(-1));
  expect(Object.keys(allowScripts ?? {})).toEqual(withScripts);
});

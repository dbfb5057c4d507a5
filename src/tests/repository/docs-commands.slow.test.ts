/**
 * Runs the shell examples of every docs page in order, in a temporary folder, with the bundled CLI.
 */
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
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { SAMPLE_OUTPUTS } from '../../analysis/drill/samples.ts';
import { bundledCliPath } from '../../node/cli/long-running/program.testkit.ts';
import { DOC_PAGES, examplesIn } from './docs.testkit.ts';

/**
 * Commands that install, build or test the repository. This test skips them; each is paired with
 * the file that covers it.
 */
const COVERED_ELSEWHERE: readonly (readonly [command: RegExp, coveredBy: string])[] = [
  // The end-to-end tests use the same build and preview server.
  [/^npm start$/, 'playwright.config.ts'],
  [/^npm test$/, '.ci/run'],
  [/^npm run build$/, '.github/workflows/publish.yml'],
  [/^npm install git\+file:\S+$/, 'e2e/package/from-source.slow.spec.ts'],
  [/^npm install \S+\.tgz$/, 'e2e/package/package.slow.spec.ts'],
];

/** Replacements that shrink long-running examples so that they finish quickly. */
const SHRINK: readonly (readonly [RegExp, string])[] = [
  [/--seeds 1\.\.\d+(?=.*--shard)/, '--seeds 1..2'],
  [/--seeds 1\.\.\d+\b(?!.*--shard)/, '--seeds 1'],
  [/redoscope (fuzz|lab)(?!.*--workers)/, '$& --workers 1'],
  [/runs=\d{3,}/, 'runs=20&ms=50'],
  [/^seq 100 /, 'seq 1 '],
];

/** Stands in for GNU parallel, which may not be installed: it runs the jobs one after another. */
const PARALLEL = `parallel() {
  while [ "$1" != redoscope ]; do shift; done
  while read -r job; do $(echo "$@" | sed "s/{}/$job/g") || return; done
}`;

const { scripts } = JSON.parse(readFileSync('package.json', 'utf8'));

const commandsOf = (page: string): readonly string[] =>
  examplesIn(page, 'sh')
    .flatMap((code) => code.replaceAll('\\\n', '').split('\n'))
    .map((line) => line.replace(/(^|\s)#.*/, '').trim())
    .filter((line) => line !== '');

const withoutVariables = (command: string): string => command.replace(/^([A-Z_]+=\S+ )+/, '');

const coveringFileOf = (command: string): string | undefined =>
  COVERED_ELSEWHERE.find(([pattern]) => pattern.test(withoutVariables(command)))?.[1];

function runnable(command: string): string {
  const direct = command.replace(/npx redoscope|npm run --silent sim --/, 'redoscope');
  // Allow only known programs, because any other could install packages or never exit.
  expect(direct, 'List this command in COVERED_ELSEWHERE').toMatch(
    /^(redoscope|mkdir|seq \d+ \| parallel) /,
  );
  return SHRINK.reduce((text, [long, short]) => text.replace(long, short), direct);
}

let root = '';

beforeAll(() => {
  root = mkdtempSync(join(tmpdir(), 'redoscope-docs-'));
  cpSync(dirname(bundledCliPath()), join(root, 'lib'), { recursive: true });
  symlinkSync(resolve('node_modules'), join(root, 'node_modules'));
  writeFileSync(join(root, 'package.json'), '{ "type": "module" }');
  // The `html` command fills in a built page. Unit tests run without a build, so use the page
  // templates instead.
  cpSync('index.html', join(root, 'dist/index.html'));
  cpSync('src/web/standalone/standalone.html', join(root, 'dist/standalone.html'));
}, 120_000);

afterAll(() => rmSync(root, { recursive: true }));

/** Writes the files that a `drill` example reads, for a cluster without findings. */
function writeAwsOutput(cwd: string): void {
  const { clusters, instances } = SAMPLE_OUTPUTS['three-tiers'];
  writeFileSync(join(cwd, 'clusters.json'), clusters);
  writeFileSync(join(cwd, 'instances.json'), instances.replace('r6g.large', 'r6g.2xlarge'));
}

function run(command: string, cwd: string) {
  const redoscope = `redoscope() { "${process.execPath}" "${root}/lib/sim.js" "$@"; }`;
  const script = [redoscope, PARALLEL, command].join('\n');
  return spawnSync('sh', ['-c', script], { cwd, encoding: 'utf8', timeout: 120_000 });
}

describe.each(DOC_PAGES.filter((page) => commandsOf(page).length > 0))('%s', (page) => {
  it.each(commandsOf(page))(
    '%s',
    (command) => {
      const [, script] = /\bnpm (?:run (?:--silent )?|(?=start|test))(\S+)/.exec(command) ?? [];
      if (script) expect(Object.keys(scripts)).toContain(script);

      const coveredBy = coveringFileOf(command);
      if (coveredBy) {
        expect(existsSync(coveredBy), coveredBy).toBe(true);
        return;
      }

      const cwd = join(root, page);
      mkdirSync(cwd, { recursive: true });
      if (command.includes(' drill ')) writeAwsOutput(cwd);
      const { status, stderr } = run(runnable(command), cwd);
      expect(status, stderr).toBe(0);
    },
    120_000,
  );
});

/** Times each feature through each interface that offers it, in a usual run and in one ten times as long. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Locator, Page } from '@playwright/test';
import { createHomeRun } from '../../../src/scenario/home-run.ts';
import { withEngine } from '../../../src/scenario/run.ts';
import type { Act } from '../../../src/sim/aurora/intervention.ts';
import { endOfInstant, type Micros, millis, seconds } from '../../../src/sim/engine/time.ts';
import { withApp, withPage } from '../bench-page.ts';
import type { Benchmark, Build, Sample } from '../benchmark.ts';
import { sandboxLinkTo } from './link-runs.ts';
import { whenCaptionShows } from './waits.ts';

interface Input {
  readonly link: string;
  readonly endUs: Micros;
}

type Time = (label: string, action: () => unknown) => Promise<void>;
type Survey = (build: Build, input: Input, time: Time) => Promise<void>;

const KILL: Act = { op: 'crash', target: 'C2' };
const ACTS: readonly Act[] = [
  { op: 'crash-zone', az: 'B' },
  { op: 'restore', target: 'B1' },
  { op: 'crash', target: 'A1' },
  { op: 'restore', target: 'B2' },
];

/** Release 2.0 must be able to open it too. */
function inputOf(endUs: Micros): Input {
  const interventions = ACTS.map((act, i) => ({ at: endOfInstant((endUs * (i + 1)) / 10), act }));
  const run = { ...withEngine(createHomeRun(), 13), interventions };
  return { endUs, link: sandboxLinkTo({ title: '', run, at: endOfInstant(endUs) }) };
}

/** Runs in the page. Clicks, and waits for a frame that has `selector` and nothing in progress. */
async function clickAndWait(control: HTMLElement, selector: string): Promise<void> {
  const isBusy = () =>
    [...document.querySelectorAll('progress, [aria-busy=true], [data-loading]')].some((each) =>
      each.checkVisibility(),
    ) || Object(window.redoscope?.state()).state === 'seeking';
  control.click();
  do await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  while (!document.querySelector(selector) || isBusy());
}

const button = (page: Page, name: RegExp): Locator => page.getByRole('button', { name }).first();

const inPage: Survey = (build, { link }, time) =>
  withPage(
    build,
    { device: { reducedMotion: 'reduce' }, path: 'glossary.html' },
    async ({ page }) => {
      await time('a link', async () => {
        await page.goto(build.url + link, { waitUntil: 'commit' });
        await page.evaluate(whenCaptionShows, 'summary.');
      });
      const press = async (label: string, control: Locator, selector = 'body'): Promise<void> => {
        await page.waitForTimeout(1_000);
        const element = await control.elementHandle();
        await time(label, () => element?.evaluate(clickAndWait, selector));
      };
      await press('“Without it”', button(page, /^Without it/), '[data-caption^="without."]');
      await press('“Include it”', button(page, /^Include it/), '[data-caption^="summary."]');
      await press('a kill', button(page, /^Kill C2/));
      await press('Undo', button(page, /^Undo/));
      await press('a step', button(page, /^Step through a write/));
      await press('the tools', button(page, /tools/i), '[role=tab]');
      for (const name of ['Log', 'Space-time', 'Metrics', 'Compare'])
        await press(name, page.getByRole('tab', { name, exact: true }));
      await press('Share', button(page, /^Share/), '[role=dialog]');
    },
  );

const inEmbed: Survey = (build, { link, endUs }, time) =>
  withPage(build, { path: 'glossary.html' }, async ({ page }) => {
    const body = `<script src="redo-scope.js"></script><redo-scope src="${build.url}${link}"></redo-scope>`;
    await page.route('**/host.html', (route) => route.fulfill({ contentType: 'text/html', body }));
    const call = (method: string, argument?: unknown) =>
      page
        .locator('redo-scope')
        .evaluate((embed, [name, value]) => Object(embed)[String(name)](value), [method, argument]);
    await time('a link', async () => {
      await page.goto(`${build.url}host.html`);
      await call('seek', endUs);
    });
    await time('a seek back', () => call('seek', endUs * 0.7));
    await time('a kill', () => call('intervene', KILL));
  });

/** The console and the package have these methods in common. */
async function callApi(
  call: (name: string, ...args: unknown[]) => unknown,
  input: Input,
  time: Time,
) {
  await time('a link', () => call('open', input.link));
  await time('violations', () => call('violations'));
  await time('events', () => call('events', { type: 'commit-returned', limit: 10_000 }));
  await time('a seek back', () => call('seek', input.endUs * 0.7));
  await time('a kill', () => call('intervene', KILL));
  await time('a step', () => call('step', 'commit', 1));
  await time('state', () => call('state'));
  await time('url', () => call('url'));
}

const inConsole: Survey = (build, input, time) =>
  withApp(build, {}, ({ page }) => {
    const call = (method: string, ...args: unknown[]) =>
      page.evaluate(
        async ([name, values]) => void (await Object(window.redoscope)[name](...values)),
        [method, args] as const,
      );
    return callApi(call, input, time);
  });

const inNode: Survey = async ({ libDir }, input, time) => {
  const { open } = await import(pathToFileURL(join(libDir, 'redoscope.js')).href);
  let run = open('quiet');
  function call(name: string, ...args: unknown[]): void {
    if (name === 'open') run = open(...args);
    else if (name === 'events') Array.from(run.events(...args));
    else run[name](...args);
  }
  await callApi(call, input, time);
};

const inCommands: Survey = async ({ libDir }, { link, endUs }, time) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'redoscope-bench-'));
  const command = join(libDir, 'command.js');
  const run = (label: string, ...args: string[]) =>
    time(label, () =>
      execFileSync('node', [command, ...args], { cwd: folder.path, stdio: 'ignore' }),
    );
  const until = ['--until', `${endUs / seconds(1)}s`];
  await run('run', 'run', link, ...until);
  await run('run --trace', 'run', link, ...until, '--trace', 'trace.jsonl');
  await run('compare', 'compare', link, ...until);
  const range = ['--from', `${endUs - millis(50)}us`, '--to', `${endUs}us`];
  await run('sequence', 'sequence', link, ...range);
  await run('export', 'export', link, ...range, '--as', 'perfetto');
  await run('html', 'html', link);
  const server = spawn('node', [command, 'open', '--port', '0']);
  await time('open', () => once(server.stdout, 'data'));
  server.kill();
};

const SURVEYS = {
  page: inPage,
  embed: inEmbed,
  console: inConsole,
  node: inNode,
  commands: inCommands,
};

export const INTERFACE_BENCHMARKS: readonly Benchmark[] = Object.entries(SURVEYS).flatMap(
  ([name, survey]) =>
    [20, 200].map((lengthS) => ({
      id: `interfaces/${name}/${lengthS}s`,
      async measure(build) {
        const samples: Sample[] = [];
        await survey(build, inputOf(seconds(lengthS)), async (feature, action) => {
          const startMs = performance.now();
          await action();
          const label = `${name}, ${lengthS} s: ${feature}`;
          samples.push({ label, unit: 'ms', value: performance.now() - startMs });
        });
        return samples;
      },
    })),
);

import { spawn } from 'node:child_process';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'vite';
import { swcCompress } from '../build/swc-compress.ts';
import type { EngineFigures } from './engine-runs.ts';
import { launch } from './subject.ts';
import { figure, type Row, spreadOf, withSpread } from './table.ts';

/** The engine and what measures it, as one file. */
async function bundled(folder: string, entry: URL, ssr: boolean): Promise<string> {
  const outDir = join(folder, basename(entry.pathname, '.ts'));
  await build({
    configFile: false,
    logLevel: 'error',
    publicDir: false,
    // The browser measures the engine as the page's build compresses it.
    plugins: [swcCompress],
    ssr: { noExternal: true },
    build: {
      ssr,
      outDir,
      rolldownOptions: {
        input: fileURLToPath(entry),
        output: { entryFileNames: 'engine.mjs', codeSplitting: false },
      },
    },
  });
  return join(outDir, 'engine.mjs');
}

/** Runs the engine in a process of its own, which has its heap to itself. */
async function figures(folder: string, minutes: number): Promise<EngineFigures> {
  const file = await bundled(folder, new URL('./engine-process.ts', import.meta.url), true);
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, ['--expose-gc', file, String(minutes)], {
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    let stdout = '';
    child.stdout.on('data', (part: Buffer) => {
      stdout += part.toString();
    });
    child.on('error', reject);
    child.on('close', (code) => {
      if (code === 0) resolve(JSON.parse(stdout) as EngineFigures);
      else reject(new Error(`the engine's process ended with ${code}`));
    });
  });
}

/** The same engine where people meet it: a browser's JavaScript may be much newer than Node's. */
async function speedsInBrowser(folder: string) {
  const browser = await launch();
  try {
    const page = await browser.newPage();
    const path = await bundled(folder, new URL('./engine-page.ts', import.meta.url), false);
    await page.addScriptTag({ type: 'module', path });
    await page.waitForFunction(() => window.engineSpeeds !== undefined);
    const speeds = await page.evaluate(() => window.engineSpeeds?.());
    if (speeds === undefined) throw new Error('the engine is not in the page');
    return { ...speeds, version: browser.version() };
  } finally {
    await browser.close();
  }
}

/** A speed that is held to the budget. */
function history(where: string, eventsPerSecond: readonly number[]): Row {
  const speed = spreadOf(eventsPerSecond);
  return {
    what: `Engine in ${where}, with accounts and keyframes`,
    budget: '≥ 450 000 events/s, aim 600 000',
    measured: withSpread(speed, 'events/s'),
    passes: speed.median >= 450_000,
  };
}

/** A speed that nothing holds to a number: it is there to be compared. */
const unbounded = (what: string, eventsPerSecond: readonly number[]): Row => ({
  what,
  budget: '',
  measured: withSpread(spreadOf(eventsPerSecond), 'events/s'),
  passes: null,
});

export async function engineRows(folder: string, minutes: number): Promise<readonly Row[]> {
  const all = await figures(folder, minutes);
  const { events, byGroups, seekMs, stepMs, heap, linkCharacters } = all;
  const inBrowser = await speedsInBrowser(folder);
  const costs = byGroups.map(({ usPerEvent }) => usPerEvent);
  const ratio = Math.max(...costs) / (costs[0] ?? Number.NaN);
  const step = Math.max(stepMs.forward.median, stepMs.back.median);
  const worst = Math.max(stepMs.forward.max, stepMs.back.max);
  return [
    history(`Chromium ${inBrowser.version}`, inBrowser.withHistory),
    unbounded('The kernel alone, without history', inBrowser.kernelAlone),
    history(`Node ${process.versions.node}`, all.withHistory.byClock),
    unbounded('The same by processor time', all.withHistory.byProcessor),
    unbounded('The kernel alone, without history', all.kernelAlone.byClock),
    unbounded('The same by processor time', all.kernelAlone.byProcessor),
    unbounded('The kernel with every rule looking on', all.checked.byClock),
    unbounded('The same by processor time', all.checked.byProcessor),
    {
      what: 'Heap that a million events with history add',
      budget: '< 200 MB',
      measured: `${figure(all.megabytesAfterMillion)} MB`,
      passes: all.megabytesAfterMillion < 200,
    },
    {
      what: `Cost per event over ${byGroups.map(({ groups }) => groups).join(', ')} groups`,
      budget: 'flat within 1.5×',
      measured: `${figure(ratio)}× (${costs.map(figure).join(', ')} µs)`,
      passes: ratio <= 1.5,
    },
    {
      what: 'The whole view over as many groups',
      budget: '',
      measured: `${byGroups.map(({ viewMs }) => figure(viewMs)).join(', ')} ms`,
      passes: null,
    },
    {
      what: `Seek anywhere in ${figure(events)} events`,
      budget: 'p50 ≤ 3 ms, p95 ≤ 15 ms',
      measured: `p50 ${figure(seekMs.p50)} ms, p95 ${figure(seekMs.p95)} ms`,
      passes: seekMs.p50 <= 3 && seekMs.p95 <= 15,
    },
    {
      what: 'Step one event, either way',
      budget: '≤ 8 ms',
      measured: `${figure(step)} ms, at worst ${figure(worst)} ms`,
      passes: step <= 8,
    },
    {
      what: `Heap after ${heap.minutes} simulated minutes at 200 tx/s`,
      budget: '< 200 MB, steady',
      measured: `${figure(heap.megabytes)} MB (${heap.course.map((mb) => mb.toFixed(0)).join(' ')})`,
      passes: heap.megabytes < 200,
    },
    {
      what: 'Link for 30 interventions',
      budget: '≤ 600 characters',
      measured: `${linkCharacters} characters`,
      passes: linkCharacters <= 600,
    },
  ];
}

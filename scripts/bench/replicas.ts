/** Benchmarks of the first screen with added replicas. */
import { addInstanceAct } from '../../src/scenario/acts/click-action.ts';
import { createHomeRun } from '../../src/scenario/home-run.ts';
import { encodeLink } from '../../src/scenario/links/link.ts';
import type { ClusterView } from '../../src/sim/aurora/view/view.ts';
import { MAX_REPLICAS, REPLICA_IDS, zoneOfInstance } from '../../src/sim/aurora/volume/topology.ts';
import { seconds } from '../../src/sim/engine/time.ts';
import { readCdpMetric, throttleCpu, withApp } from './bench-page.ts';
import type { Benchmark } from './benchmark.ts';
import { sampleFrameCost } from './frames.ts';

/** The modules that load when the browser is idle have arrived by then. */
const IDLE_LOAD_MS = 3_000;

/** Plays from a moment at which every replica is open and has fetched the row's page. */
const measureFrameWith =
  (replicas: number): Benchmark['measure'] =>
  (build) => {
    const interventions = REPLICA_IDS.slice(1, replicas).map((id, k) => ({
      at: { timeUs: 1_000 + k, n: 0 },
      act: addInstanceAct(zoneOfInstance(id, {})),
    }));
    const run = { ...createHomeRun(), interventions };
    const at = { timeUs: seconds(10), n: 0 };
    const path = encodeLink({ run, at, play: true, title: '', ui: {} });
    return withApp(build, { path }, async (benchPage) => {
      await benchPage.page.evaluate(() => window.redoscope?.play());
      await benchPage.page.waitForTimeout(IDLE_LOAD_MS);
      await throttleCpu(benchPage.cdp, 4);
      const label = `${MAX_REPLICAS} replicas against one`;
      const samples = await sampleFrameCost(benchPage, label, 10_000);
      return samples.map((sample) => ({ ...sample, maxRatio: 1.5 }));
    });
  };

const measureAddition: Benchmark['measure'] = (build) =>
  withApp(build, {}, async ({ page, cdp }) => {
    await page.waitForTimeout(IDLE_LOAD_MS);
    const button = page.getByRole('button', { name: /^Add a replica/ });
    await button.waitFor();
    const before = await readCdpMetric(cdp, 'TaskDuration');
    await button.click();
    const isOpen = () =>
      (window.redoscope?.state() as ClusterView | undefined)?.instances[2]?.state === 'open';
    await page.waitForFunction(isOpen, null, { polling: 100, timeout: 300_000 });
    const value = ((await readCdpMetric(cdp, 'TaskDuration')) - before) * 1_000;
    return [{ label: 'From the click to an open replica: main thread', unit: 'ms', value }];
  });

export const REPLICA_BENCHMARKS: readonly Benchmark[] = [
  {
    id: 'replicas/frame',
    measure: measureFrameWith(MAX_REPLICAS),
    measureBaseline: measureFrameWith(1),
  },
  { id: 'replicas/add', measure: measureAddition },
];

/**
 * Workloads for the engine alone. Each is sent as source text to a new Node process or browser page,
 * so it must not refer to anything outside itself.
 */
import type { open } from '../../src/node/package/redoscope.ts';
import type { Sample } from './benchmark.ts';

export type Workload = (openRun: typeof open, link: string) => readonly Sample[];

/** Runs about 300,000 events with keyframes and the event cache, then seeks and steps in them. */
export const busyRun: Workload = (openRun) => {
  const lengthUs = 3_300_000;
  const elapsedMs = (work: () => unknown): number => {
    const startMs = performance.now();
    work();
    return performance.now() - startMs;
  };
  const start = () => openRun({ id: 'first-write', config: { workload: { perSecond: 2_000 } } });
  // Let the JIT compiler warm up.
  start().seek(lengthUs);
  const run = start();
  const runMs = elapsedMs(() => run.seek(lengthUs));
  const eventsPerSecond = (run.state().counters.events * 1_000) / runMs;
  const seekCount = 100;
  let [seekMs, stepMs] = [0, 0];
  for (let i = 1; i <= seekCount; i++) {
    // Multiples of the golden ratio spread the targets evenly over the run.
    seekMs += elapsedMs(() => run.seek(Math.floor(((i * 0.618_034) % 1) * lengthUs)));
    stepMs += elapsedMs(() => run.step('event', -1));
  }
  return [
    { label: 'with history', unit: 'events/s', value: eventsPerSecond },
    { label: 'seek anywhere', unit: 'ms', value: seekMs / seekCount },
    { label: 'step back', unit: 'ms', value: stepMs / seekCount },
  ];
};

/** Simulates two minutes from a cold start, as a long seek or an incident does. */
export const longRun: Workload = (openRun) => {
  const run = openRun({ id: 'one-group', config: { workload: { perSecond: 100 } } });
  const startMs = performance.now();
  run.seek(120_000_000);
  const value = performance.now() - startMs;
  return [{ label: '120 s of one-group', unit: 'ms', value }];
};

/** Writes to the same pages of one protection group, in a small and in a large volume. */
export const largeVolume: Workload = (openRun) => {
  const msPerEvent = (groups: number): number => {
    const config = { groups, pagesPerGroup: 31, workload: { perSecond: 400 } };
    const run = openRun({ id: 'first-write', config });
    run.seek(1_000_000);
    const before = run.state().counters.events;
    const startMs = performance.now();
    run.seek(4_000_000);
    return (performance.now() - startMs) / (run.state().counters.events - before);
  };
  // Let the JIT compiler warm up.
  msPerEvent(10);
  const value = msPerEvent(1_000) / msPerEvent(1);
  return [{ label: 'cost per event, 1,000 groups to 1', unit: '', value, limit: { max: 1.5 } }];
};

/**
 * Adds a replica to the linked run, and simulates until it serves. Node's CPU time includes the JIT
 * compiler's threads, which weigh more in a short run, so the work is measured twice.
 */
export const addReplica: Workload = (openRun, link) =>
  ['cold', 'warm'].map((pass) => {
    const run = openRun(link);
    const countServing = () => run.state().instances.filter(({ state }) => state === 'open').length;
    const [before, fromUs] = [countServing(), run.state().timeUs];
    run.intervene({ op: 'add-instance', az: 'C' });
    let cpuMs = 0;
    for (let seconds = 1; countServing() <= before; seconds++) {
      if (seconds > 600) throw new Error('The new replica does not serve.');
      const start = process.cpuUsage();
      run.seek(fromUs + seconds * 1_000_000);
      const { user, system } = process.cpuUsage(start);
      cpuMs += (user + system) / 1_000;
    }
    return { label: `CPU time until a new replica serves, ${pass}`, unit: 'ms', value: cpuMs };
  });

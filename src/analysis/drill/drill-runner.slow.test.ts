import { describe, expect, it } from 'vitest';
import { decodeLink } from '../../scenario/links/link.ts';
import type { Act } from '../../sim/aurora/intervention.ts';
import { DEFAULT_CLUSTER_TUNING } from '../../sim/aurora/settings/config.ts';
import { DEFAULT_DEPLOYMENT_TUNING } from '../../sim/aurora/settings/deployment.ts';
import type { MutationName } from '../../sim/aurora/settings/mutations.ts';
import { endOfInstant, seconds } from '../../sim/engine/time.ts';
import { DrillRunner, runDrills } from './drill-runner.ts';
import { listDrills } from './drills.ts';
import { applyFix, listFindings } from './findings.ts';
import { importOne } from './import/import.testkit.ts';
import { encodeDrillLink } from './links.ts';
import { SAMPLE_OUTPUTS } from './samples.ts';

const sample = (name: keyof typeof SAMPLE_OUTPUTS) =>
  importOne(SAMPLE_OUTPUTS[name].clusters, SAMPLE_OUTPUTS[name].instances);

describe('the drills of the three-tiers sample', () => {
  const drills = listDrills(sample('three-tiers').topology);
  const results = runDrills(drills);

  it('promote the small reader whenever the writer is lost, and lose no commit', () => {
    expect(results.map(({ drill, promoted }) => [drill.fault, promoted])).toEqual([
      ['writer-crash', 'R2'],
      ['zone-a-loss', null],
      ['zone-b-loss', 'R2'],
      ['zone-c-loss', null],
      ['reader-loss', null],
      ['planned-failover', 'R2'],
    ]);
    for (const { drill, promoted, writeOutageMs, recovered, lostCommits } of results) {
      expect(drill.candidates).toEqual(promoted ? [promoted] : []);
      expect(writeOutageMs > 0).toBe(promoted !== null);
      expect({ recovered, lostCommits }).toEqual({ recovered: true, lostCommits: 0 });
    }
  });

  it('have outages that follow from the timeouts and the TTL', () => {
    const { promotionUs, dnsDelayUs, dnsTtlUs } = DEFAULT_DEPLOYMENT_TUNING;
    const { instanceUs, heartbeatUs } = DEFAULT_CLUSTER_TUNING.detection;
    // A cached address, and a connection attempt that has to time out, can each add to an outage.
    const clientDelayUs = dnsTtlUs + seconds(2.5);
    for (const { drill, writeOutageMs } of results.filter(({ promoted }) => promoted)) {
      const isPlanned = drill.fault === 'planned-failover';
      const [minDetectionUs, maxDetectionUs] = isPlanned
        ? [0, 0]
        : [instanceUs - heartbeatUs, instanceUs + 2 * heartbeatUs];
      const serverUs = writeOutageMs * 1_000 - promotionUs - dnsDelayUs;
      expect(serverUs).toBeGreaterThanOrEqual(minDetectionUs - seconds(0.5));
      expect(serverUs).toBeLessThanOrEqual(maxDetectionUs + clientDelayUs);
    }
  });

  it('stop soon after writes resume', () => {
    for (const { run, writeOutageMs } of results)
      expect(run.scenario.lengthUs - writeOutageMs * 1_000).toBeLessThanOrEqual(seconds(13));
  });

  it('have links that open exactly their runs', () => {
    for (const { run } of results)
      expect(decodeLink(encodeDrillLink(run))).toMatchObject({
        value: { link: { run, ui: { q: 'drill' } }, adjusted: [] },
      });
  });

  it('give the same results in small slices, with rising progress', () => {
    const runner = new DrillRunner(drills.slice(0, 2));
    const progress = [runner.progress];
    while (!runner.advance(37)) progress.push(runner.progress);
    expect(runner.results).toEqual(results.slice(0, 2));
    expect(progress).toEqual(progress.toSorted((a, b) => a - b));
    expect([progress[0], runner.progress]).toEqual([0, 1]);
  });

  it('promote the large reader after the fix', () => {
    const cluster = sample('three-tiers');
    const { topology } = applyFix(cluster, listFindings(cluster)[0]!.fix);
    expect(runDrills(listDrills(topology).slice(0, 1))).toMatchObject([{ promoted: 'R1' }]);
  });
});

it('recreates a single writer without a promotion, but not while its zone is down', () => {
  const [crash, ...zones] = runDrills(listDrills(sample('single').topology));
  expect(crash).toMatchObject({ promoted: null, recovered: true, lostCommits: 0 });
  expect(crash?.writeOutageMs).toBeGreaterThan(120_000);
  expect(zones).toMatchObject([
    { writeOutageMs: 0, recovered: true },
    { writeOutageMs: 0, recovered: true },
    { promoted: null, recovered: false, lostCommits: 0 },
  ]);
  expect(zones[2]?.writeOutageMs).toBeGreaterThan(179_000);
});

it('survives the loss of the only zone once the fix has added a reader elsewhere', () => {
  const cluster = sample('one-zone');
  const fixed = applyFix(cluster, listFindings(cluster)[0]!.fix);
  const drills = [cluster, fixed].flatMap(({ topology }) =>
    listDrills(topology).filter(({ az }) => az === topology[0]?.az),
  );
  expect(runDrills(drills)).toMatchObject([
    { promoted: null, recovered: false },
    { promoted: 'R2', recovered: true },
  ]);
});

it('counts the commits that a write quorum of three loses', () => {
  const drill = listDrills(sample('three-tiers').topology)[0]!;
  const at = (second: number) => (act: Act) => ({ at: endOfInstant(seconds(second)), act });
  const isolate = (on: boolean) =>
    ['B2', 'C1', 'C2'].map((target): Act => ({ op: 'isolate', target, on }));
  const crashes = ['W', 'A1', 'A2', 'B1'].map((target): Act => ({ op: 'crash', target }));
  // Only three nodes receive the last writes, and recovery can reach only the other three.
  const interventions = [
    ...isolate(true).map(at(1)),
    ...[...crashes, ...isolate(false)].map(at(3)),
  ];
  const lostWith = (...mutations: MutationName[]) => {
    const config = { ...drill.run.scenario.config, mutations };
    const scenario = { ...drill.run.scenario, config, lengthUs: seconds(25) };
    return runDrills([{ ...drill, run: { seed: 1, scenario, interventions } }])[0]?.lostCommits;
  };
  expect(lostWith('three-writes')).toBeGreaterThan(0);
  expect(lostWith()).toBe(0);
});

import { describe, expect, it } from 'vitest';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { MEMBERSHIP_SCRIPTS } from '../../sim/aurora/integration/charts-membership.testkit.ts';
import {
  actAt,
  type ConfigOverrides,
  TestCluster,
  testConfig,
} from '../../sim/aurora/integration/test-cluster.testkit.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import { ENGINE_VERSION, type EngineVersion } from '../../sim/aurora/settings/engine-version.ts';
import type { MutationName } from '../../sim/aurora/settings/mutations.ts';
import { InvariantChecker } from '../checker.ts';
import { Ledger } from '../ledger/ledger.ts';
import type { Breach } from './invariant.ts';
import { MEMBERSHIP_INVARIANTS } from './membership.ts';

/** Returns a configuration in which copying a segment takes 100 ms. */
const fastCopyConfig = (overrides: ConfigOverrides = {}) =>
  testConfig({ copyMbps: 800_000, workload: { perSecond: 300, readPermille: 0 }, ...overrides });

const REPLACE_SEGMENT = [actAt(50, { op: 'replace', target: '0/f', reason: 'hot' })];

/** Attaches a new invariant checker to the cluster and returns the checker. */
function withChecker(cluster: TestCluster): InvariantChecker {
  const checker = new InvariantChecker(cluster.kernel);
  cluster.watch((event) => checker.observe(event, cluster.kernel));
  return checker;
}

/**
 * Replaces a segment with a protocol mutation enabled, and returns the IDs of the violated
 * invariants.
 */
function invariantsViolatedBy(mutation: MutationName): readonly string[] {
  const cluster = new TestCluster(fastCopyConfig({ mutations: [mutation] }), REPLACE_SEGMENT);
  const checker = withChecker(cluster);
  cluster.runTo(2_000);
  expect(cluster.notesOf('membership').length).toBeGreaterThan(1);
  return checker.violations.map(({ invariant }) => invariant);
}

describe('membership changes', () => {
  it.each(MEMBERSHIP_SCRIPTS)(
    'satisfy every invariant in a scripted run of %s ms',
    (ms, script) => {
      const cluster = script();
      const checker = withChecker(cluster);
      cluster.runTo(ms);
      checker.runPeriodicChecks();
      expect(checker.violations).toEqual([]);
    },
  );

  it('violate I29 if an empty segment counts toward a read quorum', () => {
    expect(invariantsViolatedBy('count-empty-member')).toContain('I29');
  });

  it('violate I29 if the old segment is retired before the new one is hydrated', () => {
    expect(invariantsViolatedBy('retire-before-hydrated')).toContain('I29');
  });

  it('violate I30 if the old segment is erased before the new membership is recorded', () => {
    expect(invariantsViolatedBy('erase-before-recorded')).toContain('I30');
  });

  it('complete and erase the old segment without violations when no fault occurs', () => {
    const cluster = new TestCluster(fastCopyConfig(), REPLACE_SEGMENT);
    const checker = withChecker(cluster);
    cluster.runTo(2_000);
    expect(cluster.notesOf('membership').map(({ step }) => step)).toEqual(['added', 'forward']);
    expect(cluster.notesOf('segment-state')).toContainEqual(
      expect.objectContaining({ segment: '0/f', state: 'absent' }),
    );
    expect(checker.violations).toEqual([]);
  });
});

describe.each([
  [
    'missed a failover',
    [
      actAt(10, { op: 'crash-zone', az: 'A' }),
      actAt(300, { op: 'write', count: 1 }),
      // The zone returns between the check that finds it behind and the one that would suspect it.
      actAt(1_500, { op: 'restore-zone', az: 'A' }),
    ],
  ],
  [
    'lost its last ack',
    [
      actAt(10, { op: 'partition', from: ['B1', 'B3'], to: ['W'], on: true }),
      actAt(20, { op: 'write', count: 1 }),
      actAt(300, { op: 'partition', from: ['B1', 'B3'], to: ['W'], on: false }),
    ],
  ],
])('a healthy, idle segment that %s', (_, acts) => {
  const timeouts = { heartbeatUs: 20_000, instanceUs: 60_000, endpointUs: 20_000 };
  const detection = { ...testConfig().detection, ...timeouts, on: true };
  const clusterOf = (engine: EngineVersion) =>
    new TestCluster(fastCopyConfig({ engine, detection, workload: { on: false } }), acts);

  it('is not suspected', () => {
    const cluster = clusterOf(ENGINE_VERSION);
    const checker = withChecker(cluster);
    expect(cluster.runTo(5_000).notesOf('suspected')).toEqual([]);
    expect(checker.violations).toEqual([]);
  });

  /** Drops the writer's first request for an ack. */
  function withLostRequest(engine: EngineVersion): TestCluster {
    let request: AuroraEvent | undefined;
    const trial = clusterOf(engine).watch((event) => {
      if (event.envelope.type === 'ASK_SILENT' && event.sent.length > 0) request ??= event;
    });
    trial.runTo(5_000);
    const target = request!.sent[0]!.to;
    const drop = actAt((request!.timeUs - 1) / 1_000, { op: 'drop-next', target });
    return new TestCluster(trial.config, [...acts, drop]).runTo(5_000);
  }

  it('survives the loss of one request, which engine 11 does not', () => {
    expect(withLostRequest(ENGINE_VERSION).notesOf('suspected')).toEqual([]);
    expect(withLostRequest(11).notesOf('suspected')).toHaveLength(1);
  });

  it('is replaced by engine 10, which violates I45 only by the rules of a later engine', () => {
    const cluster = clusterOf(10);
    const own = withChecker(cluster);
    const later = new InvariantChecker(clusterOf(11).kernel);
    cluster.watch((event) => later.observe(event, cluster.kernel));
    cluster.runTo(3_000);
    expect(cluster.notesOf('membership').map(({ step }) => step)).toContain('forward');
    expect(later.violations.map(({ invariant }) => invariant)).toEqual(['I45']);
    expect(own.violations).toEqual([]);
  });
});

describe('the volume geometry invariant (I32)', () => {
  const [geometry] = MEMBERSHIP_INVARIANTS.filter(({ id }) => id === 'I32');
  const { checks } = geometry!;
  const createLedger = (): Ledger => new Ledger(new TestCluster(testConfig()).kernel);
  const checkNote = (note: AuroraNote & { type: 'group-founded' | 'geometry' }): Breach | null =>
    note.type === 'geometry'
      ? checks.notes!.geometry!(note, createLedger())
      : checks.notes!['group-founded']!(note, createLedger());

  it('requires a new protection group to be appended in the next epoch', () => {
    const founded = { type: 'group-founded', segments: 6 } as const;
    expect(checkNote({ ...founded, group: 4, epoch: 2 })).toBeNull();
    expect(checkNote({ ...founded, group: 1, epoch: 2 })?.says).toBe(
      'Protection group 1 was added out of order: the next should be PG 4.',
    );
    expect(checkNote({ ...founded, group: 4, epoch: 3 })?.says).toContain('from 1 to 3');
  });

  it('requires a change of quorum model to increment the epoch by one', () => {
    const changed = { type: 'geometry', az: 'C', state: 'given up' } as const;
    expect(checkNote({ ...changed, epoch: 2 })).toBeNull();
    expect(checkNote({ ...changed, epoch: 1 })?.says).toContain('from 1 to 1');
  });

  it('detects segments, writers and redo records that disagree with the geometry', () => {
    const cluster = new TestCluster(testConfig()).runTo(30);
    const ledger = new Ledger(cluster.kernel);
    const segment = cluster.segment('1/a');
    const { epochs } = segment;
    const ahead = { ...segment, epochs: { ...epochs, geometry: 2 } };
    expect(checks.segment!(segment, ledger.disk('1/a'), ledger)).toBeNull();
    expect(checks.segment!(ahead, ledger.disk('1/a'), ledger)?.says).toContain(
      'epoch 2, but the volume is only at 1',
    );
    ledger.membershipHistory.geometryEpoch = 2;
    expect(checks.segment!(ahead, ledger.disk('1/a'), ledger)).toBeNull();

    const { latestIncarnation } = ledger;
    expect(checks.writer!(cluster.writer, latestIncarnation, ledger)).toBeNull();
    ledger.membershipHistory.groupCount = 1;
    expect(checks.writer!(cluster.writer, latestIncarnation, ledger)?.says).toContain(
      '4 protection groups, but the volume has only 1',
    );

    const record = cluster.notesOf('mtr-closed')[0]!.records[0]!;
    const issue = { mtr: 1, isLastInMtr: true, writer: latestIncarnation };
    expect(checks.issued!({ ...issue, record }, ledger)).toBeNull();
    const moved = { ...record, group: record.group + 1 };
    expect(checks.issued!({ ...issue, record: moved }, ledger)?.says).toContain(
      'went to the wrong protection group',
    );
  });

  it('holds when the volume grows', () => {
    const cluster = new TestCluster(testConfig(), [actAt(10, { op: 'grow' })]);
    const checker = withChecker(cluster);
    cluster.runTo(200);
    expect(cluster.notesOf('group-founded')).toHaveLength(1);
    expect(checker.violations).toEqual([]);
  });
});

describe('membership change liveness (L4)', () => {
  it('is unmet while a change is stalled, and met once it completes', () => {
    const cluster = new TestCluster(fastCopyConfig(), [
      ...REPLACE_SEGMENT,
      actAt(120, { op: 'control', on: false }),
      actAt(2_000, { op: 'control', on: true }),
    ]);
    const checker = withChecker(cluster);
    const unmetIds = (): readonly string[] =>
      checker.unmetLiveness().map(({ invariant }) => invariant);
    expect(unmetIds()).not.toContain('L4');
    cluster.runTo(1_900);
    expect(unmetIds()).toContain('L4');
    expect(cluster.runUntil(() => !unmetIds().includes('L4'), 2)).toBe(true);
    expect(cluster.notesOf('membership').at(-1)?.step).toBe('forward');
  });

  it('is met for a protection group added during a long-term zone outage', () => {
    const cluster = new TestCluster(fastCopyConfig({ groups: 3 }), [
      actAt(10, { op: 'grow' }),
      actAt(10, { op: 'extended-loss', az: 'C', on: true }),
    ]);
    const checker = withChecker(cluster);
    cluster.runTo(1_500);
    expect(cluster.notesOf('group-founded')).toHaveLength(1);
    const steps = cluster.notesOf('membership').filter(({ step }) => step === 'without the zone');
    expect(steps.map(({ group }) => group).toSorted()).toEqual([0, 1, 2, 3]);
    expect(checker.unmetLiveness()).not.toContainEqual(
      expect.objectContaining({ invariant: 'L4' }),
    );
    expect(checker.violations).toEqual([]);
  });
});

import { describe, expect, it } from 'vitest';
import {
  clusterWithApplication,
  EVENTFUL_MS,
  eventfulApplication,
} from '../sim/aurora/application/application.testkit.ts';
import type { AuroraEvent } from '../sim/aurora/aurora-event.ts';
import { actAt, type TestCluster } from '../sim/aurora/integration/test-cluster.testkit.ts';
import type { MutationName } from '../sim/aurora/settings/mutations.ts';
import { millis, seconds } from '../sim/engine/time.ts';
import { attachChecker } from './attach-checker.testkit.ts';
import { InvariantChecker } from './checker.ts';
import { CommitStallMeter } from './commit-stalls/stall-meter.ts';
import { ChartCoverage } from './fuzz/chart-coverage.ts';
import { APPLICATION_LIVENESS } from './invariants/application.ts';

/** Runs a cluster and returns its checker. `falsify` changes the events that the checker sees. */
function check(cluster: TestCluster, toMs: number, falsify = (event: AuroraEvent) => event) {
  const checker = new InvariantChecker(cluster.kernel);
  cluster.watch((event) => checker.observe(falsify(event), cluster.kernel));
  cluster.runTo(toMs);
  return checker;
}

const idsOf = (violations: InvariantChecker['violations']) =>
  violations.map((each) => each.invariant);

/** Returns a function that replaces text in the notes and sent messages of the application and DNS. */
const replacing = (pattern: string, replacement: string) => (event: AuroraEvent) => {
  if (!['application', 'dns'].includes(event.envelope.to)) return event;
  const { notes, sent } = event;
  return {
    ...event,
    ...JSON.parse(JSON.stringify({ notes, sent }).replaceAll(pattern, replacement)),
  };
};

const cutReplies = (ms: number, on: boolean) =>
  actAt(ms, { op: 'partition', from: ['W'], to: ['application'], on });

describe('the client history of the application', () => {
  const [first, second] = [
    ['A1', 'A2', 'B1'],
    ['B2', 'C1', 'C2'],
  ];
  /** Writes to three segments, and then recovers from the other three before reading back. */
  const violationsWith = (mutations: readonly MutationName[]) => {
    const cluster = clusterWithApplication(
      {
        request: 'update-then-read',
        readEndpoint: 'cluster',
        readDelayUs: seconds(2),
        maxRetries: 9,
      },
      [
        ...second.map((target) => actAt(100, { op: 'crash', target })),
        ...['W', ...first].map((target) => actAt(800, { op: 'crash', target })),
        ...['W', ...second].map((target) => actAt(900, { op: 'restore', target })),
      ],
      {},
      { mutations },
    );
    return check(cluster, 6_000).violations;
  };

  it('reveals a commit that a write quorum of three has lost', () => {
    expect(violationsWith(['three-writes'])).toContainEqual(
      expect.objectContaining({ invariant: 'H2', says: expect.stringMatching(/^Session 10000/) }),
    );
    expect(violationsWith([])).toEqual([]);
  });
});

describe('the application’s invariants detect', () => {
  it('a request that ends twice', () => {
    const checker = check(
      clusterWithApplication({}),
      1_000,
      replacing('"request":2,"state":"succ', '"request":1,"state":"succ'),
    );
    expect(idsOf(checker.violations)).toEqual(['I40']);
  });

  it('a failed write that is reported as a success', () => {
    const cluster = clusterWithApplication({ writeEndpoint: 'R1' });
    expect(idsOf(check(cluster, 1_000, replacing('"failed"', '"succeeded"')).violations)).toEqual([
      'I41',
    ]);
  });

  it('a second order despite an idempotency key', () => {
    const cluster = clusterWithApplication({ request: 'checkout', maxRetries: 3 }, [
      cutReplies(500, true),
      cutReplies(1_000, false),
    ]);
    // The application has already started without the key, so only the checker expects one.
    cluster.watch(({ timeUs }) => {
      const { config } = cluster.kernel.network.cluster;
      if (timeUs > 0)
        Object.assign(config, { application: { ...config.application, usesIdempotencyKey: true } });
    });
    expect(idsOf(check(cluster, 3_000).violations)).toEqual(['I42']);
  });

  it('a stale read on the connection that forwarded the write', () => {
    const cluster = clusterWithApplication(
      {
        request: 'update-then-read',
        writeEndpoint: 'R1',
        readEndpoint: 'R1',
        forwardsWrites: true,
      },
      [],
      { replayCostUs: millis(5) },
    );
    // Weaken each session's consistency level on its way to the replica.
    cluster.watch(({ sent }) => {
      for (const { message } of sent)
        if (message.type === 'QUERY' && message.statement.kind === 'set-consistency')
          Object.assign(message, { statement: { kind: 'set-consistency', level: 'eventual' } });
    });
    expect(idsOf(check(cluster, 1_000).violations)).toEqual(['I43']);
  });

  it('a DNS answer that has expired', () => {
    const cluster = eventfulApplication('plain');
    const keepOldWriter = replacing(
      '"endpoint":"cluster","instance":"R1"',
      '"endpoint":"cluster","instance":"W"',
    );
    expect(idsOf(check(cluster, EVENTFUL_MS, keepOldWriter).violations)).toEqual(['I44']);
  });

  it('requests that hang', () => {
    const cluster = clusterWithApplication({ onReadOnlyError: 'discard' }, [cutReplies(500, true)]);
    expect(idsOf(check(cluster, 3_000).unmetLiveness(APPLICATION_LIVENESS))).toEqual(['L7']);
  });

  it('a session whose COM_QUIT has not arrived', () => {
    const cluster = clusterWithApplication({ readTimeoutUs: millis(300) }, [
      actAt(500, { op: 'partition', from: ['application'], to: ['W'], on: true }),
    ]);
    expect(idsOf(check(cluster, 2_000).unmetLiveness(APPLICATION_LIVENESS))).toEqual(['L8']);
  });
});

it('the stall meter counts a write that never reaches the writer', () => {
  const cluster = clusterWithApplication({}, [
    actAt(500, { op: 'isolate', target: 'W', on: true }),
  ]);
  const meter = new CommitStallMeter();
  cluster.watch((event) => meter.observe(event));
  cluster.runTo(3_000);
  expect(meter.longest(seconds(3)).lengthUs).toBeGreaterThan(seconds(2));
});

it('two runs take every transition of the application and of DNS, and violate nothing', () => {
  const coverage = new ChartCoverage();
  for (const driver of ['plain', 'topology-aware'] as const) {
    const cluster = eventfulApplication(driver);
    const checker = attachChecker(cluster);
    cluster.watch((event) => coverage.observe(event, cluster.kernel));
    cluster.runTo(EVENTFUL_MS + 2_000);
    expect(checker.unmetLiveness(APPLICATION_LIVENESS)).toEqual([]);
  }
  const counts = Object.entries(coverage.counts).filter(([name]) => /^(pooled|dns)/.test(name));
  expect(counts.length).toBeGreaterThan(25);
  expect(counts.filter(([, count]) => count === 0).map(([name]) => name)).toEqual([]);
});

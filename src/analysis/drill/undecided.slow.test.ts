import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { restoreAssumedFacts } from '../../lessons/released/drill-facts.ts';
import { type ImportedCluster, qualifiedName } from './cluster.ts';
import { applyFix, listFindings } from './findings.ts';
import {
  describeCluster,
  importAll,
  importOne,
  tryImport,
  verdictOf,
} from './import/import.testkit.ts';
import { clusterFromLink, packAssumedFacts } from './links.ts';
import { listUndecided } from './undecided.ts';

const SMALLER = 'smaller-first-in-line';
const ALL_UNDECIDED = ['single-instance?', 'one-zone?', `${SMALLER}?`];
const PAIR = ['a 1 r6g.large', 'b 1 r6g.large'];
const acus = (MaxCapacity: number, MinCapacity = 0.5) => ({
  ServerlessV2ScalingConfiguration: { MinCapacity, MaxCapacity },
});
const clusterOf = (specs: string, overrides?: object) =>
  importOne(...describeCluster(specs.split(', '), overrides));
const textOf = (...args: Parameters<typeof describeCluster>) =>
  JSON.stringify(describeCluster(...args));

describe('sizes', () => {
  it.each<[string, string, object?]>([
    ['a 1 r8g.48xlarge, b 1 r6i.32xlarge', "128 vCPUs instead of the writer's 192"],
    ['a 1 r5.large, b 1 r4.large', '15.25 GiB'],
    ['a 1 r6g.12xlarge, b 1 x2g.8xlarge', "32 vCPUs instead of the writer's 48"],
    ['a 1 r6g.8xlarge, b 1 serverless', 'at most 8 GiB', acus(4)],
    ['a 1 r6g.8xlarge, b 1 serverless', 'at most 200 GiB', acus(100)],
    ['a 1 serverless, b 1 r6g.large', "writer's minimum of 32", acus(64, 16)],
    ['a 1 r6g.xlarge, b 1 r6g.xlarge available r6g.large', '2 vCPUs'],
    ['a 1 r6g.large modifying r6g.xlarge, b 1 r6g.large', '2 vCPUs'],
    ['a 1 r6g.xlarge, b 1 r6g.large available r6g.xlarge', '2 vCPUs'],
  ])('%s have a finding, which its fix clears: %s', (specs, detail, overrides) => {
    const cluster = clusterOf(specs, overrides);
    const findings = listFindings(cluster);
    expect(findings).toMatchObject([{ id: SMALLER, detail: expect.stringContaining(detail) }]);
    expect(findings.flatMap(({ fix }) => verdictOf(applyFix(cluster, fix)))).toEqual([]);
  });

  it.each<[string, string, object?]>([
    ['a 1 r6g.large, b 1 serverless', 'describe-db-clusters'],
    ['a 1 serverless, b 2 serverless', 'tier 0 or 1', acus(8)],
    ['a 1 serverless, b 1 r6g.large', 'can outgrow', acus(64)],
    ['a 1 r6g.large, b 1 r6g.large, c 1 serverless', 'different tiers', acus(1)],
    ['a 1 x2g.8xlarge, b 1 x2g.8xlarge, c 1 r6g.12xlarge', 'different tiers'],
    ['a 1 r6g.large, b 1 z9q.large', 'family is not recognized'],
    ['a 1 r6g.large, b 1 r6g.metal', 'class is not recognized'],
  ])('%s are undecided: %s', (specs, need, overrides) => {
    expect(listUndecided(clusterOf(specs, overrides))).toMatchObject([
      { id: SMALLER, needs: [expect.stringContaining(need)] },
    ]);
  });

  it.each<[string, object?]>([
    ['a 1 r6g.8xlarge, b 1 serverless', acus(128)],
    ['a 1 serverless, b 1 serverless'],
    ['a 1 z9q.large, b 1 z9q.large'],
    ['a 1 r6g.large, b 1 r6g.large, c 15 r6g.metal'],
  ])('%s are clear', (specs, overrides) => {
    expect(verdictOf(clusterOf(specs, overrides))).toEqual([]);
  });
});

describe('statuses', () => {
  it.each([
    [
      'deleting delete-precheck failed incompatible-network inaccessible-encryption-credentials insufficient-capacity restore-error',
      ['single-instance'],
    ],
    ['creating starting stopped stopping storage-full new-status', ALL_UNDECIDED],
    ['backing-up configuring-log-exports maintenance modifying rebooting upgrading', []],
  ])('%s give %j, for the writer or the reader', (statuses, verdict) => {
    for (const status of statuses.split(' '))
      for (const i of [0, 1])
        expect(verdictOf(importOne(textOf(PAIR.with(i, `${PAIR[i]} ${status}`)))), status).toEqual(
          verdict,
        );
  });

  it.each(['stopped', 'deleting', 'failing-over'])('of a cluster are reported: %s', (Status) => {
    const cluster = importOne(textOf(PAIR, { Status }));
    expect(cluster.assumptions).toEqual([expect.stringContaining(`"${Status}"`)]);
    expect(verdictOf(cluster)).toEqual(ALL_UNDECIDED);
  });

  it('leave the zone of a new reader open', () => {
    const text = textOf(['a 1 r6g.large', 'b 1 r6g.large creating'], { MultiAZ: false });
    expect(verdictOf(importOne(text.replace('us-east-1b', '')))).toEqual(ALL_UNDECIDED);
  });
});

describe('several inputs', () => {
  const lone = (scope: string) =>
    textOf(['a 1 r6g.large'], { DBClusterArn: `arn:aws:rds:${scope}:cluster:shop` });
  const primary = lone('us-east-1:1');
  const secondary = primary.replaceAll('us-east', 'eu-west').replace('true', 'false');

  it('give one cluster per region', () => {
    const clusters = importAll(primary, secondary);
    expect(clusters.map(({ names }) => qualifiedName(names))).toEqual([
      'shop@eu-west-1',
      'shop@us-east-1',
    ]);
    expect(clusters.map(verdictOf)).toEqual([['single-instance'], ['single-instance']]);
    expect(clusters[0].assumptions).toEqual([expect.stringContaining('has no writer')]);
    expect(listFindings(clusters[0])[0]?.fix.command).toContain('--region eu-west-1');
    expect(importAll(secondary, primary)).toEqual(clusters);
  });

  it.each([
    ['accounts', lone('us-east-1:2')],
    ['regions', secondary.replace('DBClusterArn', 'Removed')],
    ['engines', primary.replaceAll('mysql', 'postgresql')],
  ])('are refused if they mix %s', (cause, other) => {
    expect(tryImport(primary, other)).toMatchObject({ problem: expect.stringContaining(cause) });
  });

  it.each([
    [['a 1 r6g.large']],
    [PAIR.with(1, 'a 1 r6g.large')],
    [PAIR.with(1, 'b 1 t3.small')],
    [PAIR.with(1, 'b 1 r6g.large failed')],
  ])('that disagree are undecided in either order: %j', (specs) => {
    const cluster = importOne(textOf(PAIR), textOf(specs));
    expect(listUndecided(cluster)[0]?.needs).toEqual([expect.stringContaining('disagree')]);
    expect(importOne(textOf(specs), textOf(PAIR))).toEqual(cluster);
  });

  it.each(['NextToken', 'Marker'])('are a whole list once a page has no %s', (key) => {
    const [, whole] = describeCluster(['a 1 r6g.large', 'a 1 r6g.large']);
    const [first, last] = whole.DBInstances.map((each) => ({ DBInstances: [each] }));
    const page = { ...first, [key]: 'more' };
    for (const pages of [
      [page, last],
      [last, page],
      [[page, last]],
      [{ ...whole, [key]: 'more' }, { DBInstances: [] }],
    ])
      expect(importOne(...pages)).toEqual(importOne(whole));
    expect(verdictOf(importOne([page]))).toEqual(ALL_UNDECIDED);
  });

  it('reserve the names of all their instances', () => {
    const failed = textOf(['a 1 r6g.large', 'b 1 r6g.large failed']).replaceAll(
      'shop-1',
      'shop-reader-1',
    );
    const other = textOf(PAIR, {}, 'wiki').replaceAll('wiki-1', 'shop-reader-2');
    expect(listFindings(importAll(failed, other)[0])[0]?.fix.command).toContain('shop-reader-3');
  });
});

it('reads the flags of an older link', () => {
  const { topology } = importOne(textOf(PAIR));
  const verdicts = [[], [1], [0, 1], [0, 0, 1], [0, 0, 0, 0, 1]].map((flags) =>
    verdictOf(clusterFromLink(topology, restoreAssumedFacts(topology, flags))).join(),
  );
  expect(verdicts).toEqual([
    '',
    `${SMALLER}?`,
    `${SMALLER}?`,
    `one-zone?,${SMALLER}?`,
    `${SMALLER}?`,
  ]);
});

describe('with information removed', () => {
  const spec = fc
    .tuple(
      fc.constantFrom(...'aabc'),
      fc.constantFrom(0, 1, 1, 15),
      fc.constantFrom('r6g.large', 'r6g.xlarge', 'r6g.xlarge', 'x2g.large', 'serverless'),
      fc.constantFrom(...Array(8).fill('available'), 'deleting', 'creating'),
    )
    .map((parts) => parts.join(' '));
  const outputs = fc
    .tuple(
      fc.array(spec, { minLength: 1, maxLength: 4 }),
      fc.constantFrom(acus(2), acus(64), acus(64, 32)),
    )
    .map(([specs, range]) => describeCluster(specs, range));
  const removals = fc.array(fc.record({ position: fc.nat(), isEverywhere: fc.boolean() }), {
    maxLength: 3,
  });

  /** Removes fields, list items and whole outputs. A key can go from every object, as with --query. */
  function importReduced(
    input: unknown,
    chosen: readonly { position: number; isEverywhere: boolean }[],
  ): readonly ImportedCluster[] {
    const fieldsOf = (value: unknown): (readonly [object, string])[] =>
      typeof value === 'object' && value !== null
        ? Object.entries(value).flatMap(([key, child]) => [
            [value, key] as const,
            ...fieldsOf(child),
          ])
        : [];
    const copy = structuredClone(input);
    const fields = fieldsOf(copy);
    for (const { position, isEverywhere } of chosen) {
      const target = fields[position % fields.length];
      const removed = fields.filter(
        (field) => field === target || (isEverywhere && field[1] === target?.[1]),
      );
      for (const field of removed) Reflect.deleteProperty(...field);
    }
    const result = tryImport(copy);
    return result.ok ? result.value.clusters : [];
  }

  it('a weak cluster is never clear', async () => {
    await fc.assert(
      fc.property(outputs, removals, (input, chosen) => {
        fc.pre(listFindings(importOne(input)).length > 0);
        expect(importReduced(input, chosen).map(verdictOf)).not.toContainEqual([]);
      }),
      { numRuns: 500, seed: 1 },
    );
  });

  it('a link keeps the verdict and its advice, also after a fix', async () => {
    await fc.assert(
      fc.property(outputs, removals, (input, chosen) => {
        for (const original of importReduced(input, chosen))
          for (const cluster of [
            original,
            ...listFindings(original).map(({ fix }) => applyFix(original, fix)),
          ]) {
            const facts = restoreAssumedFacts(cluster.topology, packAssumedFacts(cluster));
            const linked = clusterFromLink(cluster.topology, facts);
            expect(verdictOf(linked)).toEqual(verdictOf(cluster));
            expect(listUndecided(linked)).toEqual(listUndecided(cluster));
          }
      }),
      { numRuns: 500, seed: 1 },
    );
  });
});

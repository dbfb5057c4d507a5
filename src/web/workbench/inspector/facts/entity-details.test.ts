import { assert, expect, it } from 'vitest';
import type { EntityRef } from '../../../../app/store/app-store.ts';
import { allStatesView } from '../../../../graphics/scene/states.testkit.ts';
import { createTimeline } from '../../../../scenario/open.ts';
import { findPresetRun } from '../../../../scenario/preset-run.ts';
import { buildClusterView } from '../../../../sim/aurora/view/cluster-view.ts';
import { endOfInstant, millis } from '../../../../sim/engine/time.ts';
import { menuActionsFor } from '../../actions/actions.ts';
import { recordDetails } from './data-details.ts';
import { entityDetails } from './entity-details.ts';
import { volumeSummaryFacts } from './volume-facts.ts';

const view = allStatesView();
const ENTITIES: readonly (readonly [kind: EntityRef['kind'], id: string])[] = [
  ['node', 'B2'],
  ['segment', '0/f'],
  ['instance', 'W'],
  ['instance', 'R1'],
  ['group', '1'],
  ['zone', 'C'],
  ['client', 'app1'],
  ['service', 'control'],
  ['page', '7'],
  ['record', '1041'],
];

it.each(ENTITIES)('a %s (%s) has one to four distinct key facts with valid values', (kind, id) => {
  const facts = entityDetails(view, { kind, id })?.keyFacts ?? [];
  expect(facts.length).toBeGreaterThan(0);
  expect(facts.length).toBeLessThanOrEqual(4);
  expect(new Set(facts.map(({ label }) => label)).size).toBe(facts.length);
  for (const { value } of facts) expect(value).not.toMatch(/^$|NaN|undefined/);
});

it('gives a replica’s share of the reads only while it gets any', () => {
  const shareOf = (readShare?: { reads: number; total: number }) => {
    const instances = view.instances.map(({ readShare: _, ...each }) => ({
      ...each,
      ...(readShare && { readShare }),
    }));
    const { facts = [] } =
      entityDetails({ ...view, instances }, { kind: 'instance', id: 'R1' }) ?? {};
    return facts.flatMap((fact) => (fact && /^Share/.test(fact.label) ? fact.value : []));
  };
  expect(shareOf({ reads: 3, total: 40 })).toEqual(['3 of 40']);
  expect(shareOf({ reads: 0, total: 0 })).toEqual(['no reads yet']);
  expect(shareOf()).toEqual([]);
});

it.each(ENTITIES)('the details of a %s (%s) repeat none of its key facts', (kind, id) => {
  const { keyFacts = [], facts = [] } = entityDetails(view, { kind, id }) ?? {};
  const labels = [...keyFacts, ...facts].flatMap((fact) => (fact ? fact.label : []));
  expect(labels).toEqual([...new Set(labels)]);
});

it('the volume summary shows a long client wait instead of replica lag', () => {
  const labels = (sinceUs: number): string | undefined => {
    const clients = view.clients.map((each) => ({
      ...each,
      waitingSinceUs: view.timeUs - sinceUs,
    }));
    return volumeSummaryFacts({ ...view, clients })[4]?.label;
  };
  expect([labels(900), labels(7_000_000)]).toEqual(['Max replica lag', 'Max client wait']);
});

it('the volume summary shows no LSNs during recovery until the VDL is determined', () => {
  const lsnsDuringRecovery = (vdl: number | null): readonly (string | undefined)[] => {
    const recovery = {
      ...({ phase: 'polling', sinceUs: 0, epoch: 2, groups: [], hangs: false } as const),
      ...{ vcl: vdl, vdl, range: null },
    };
    const instances = view.instances.map((each) =>
      each.id === 'R1' ? { ...each, state: 'recovering' as const, recovery } : each,
    );
    const facts = volumeSummaryFacts({ ...view, instances });
    return ['Durable LSN (VDL)', 'Latest LSN'].map(
      (label) => facts.find((fact) => fact.label === label)?.value,
    );
  };
  expect([lsnsDuringRecovery(null), lsnsDuringRecovery(1_041)]).toEqual([
    ['–', '–'],
    ['1041', '1041'],
  ]);
});

it.each([
  ['node', 'A2', ['Kill A2', 'Restore speed of A2', 'Partition A2 from the network']],
  ['instance', 'R1', ['Kill R1', 'Promote R1 to writer', 'Partition R1 from the network']],
  [
    'segment',
    '0/a',
    ['Kill A1', 'Replace this copy of group 0', 'Corrupt page 7 of group 0 on A1'],
  ],
] as const)('the most common actions for a %s are listed first', (kind, id, expected) => {
  const labels = menuActionsFor(view, { kind, id }).map(({ label }) => label);
  expect(labels.slice(0, 3)).toEqual(expected);
  expect(new Set(labels).size).toBe(labels.length);
});

function inspectRecord(preset: string, atMs: number, lsn: number) {
  const opened = findPresetRun(preset);
  assert(opened);
  const timeline = createTimeline(opened.run);
  timeline.seek(endOfInstant(millis(atMs)));
  const { keyFacts = [], tables = [] } = recordDetails(buildClusterView(timeline.kernel), lsn);
  return {
    facts: keyFacts.map(({ value }) => value),
    rows: tables.flatMap((table) => (table ? table.rows : [])),
  };
}

it('an annulled record is not durable, although the VDL has passed its LSN', () => {
  expect(inspectRecord('crash-recovery', 300, 1_057).facts[0]).toBe('no, annulled');
});

it('a record counts the segments that have it beyond a gap, as its details do', () => {
  const { facts, rows } = inspectRecord('figure-3', 50, 1_008);
  expect(facts[1]).toBe('4 of 6');
  expect(rows.filter(([, , stored]) => stored !== 'no')).toHaveLength(4);
});

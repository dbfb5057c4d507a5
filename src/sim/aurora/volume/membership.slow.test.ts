import { describe, expect, it } from 'vitest';
import type { QuorumModelName } from '../settings/config.ts';
import { initialMembership, type Membership, readQuorumOf, writeQuorumOf } from './membership.ts';
import { satisfiesQuorum } from './quorum.ts';
import {
  type EffectiveQuorumModel,
  modelReadQuorum,
  modelWriteQuorum,
  slotsOfModel,
} from './quorum-model.ts';
import {
  disjointQuorumPairs,
  formatMemberSet,
  minimalQuorumSets,
  quorumMembers,
  type SegmentQuorum,
} from './subsets.testkit.ts';
import { type SegmentId, SLOTS, type Slot, segmentId } from './topology.ts';

const MODELS: readonly QuorumModelName[] = ['4/6', '3/4', '2/3', '6/6', 'full-tail'];
const initialMembershipOf = (model: QuorumModelName): Membership =>
  initialMembership({ quorumModel: model, mutations: [] }, 0);

/** Returns the membership with a replacement segment added to a slot. */
function withReplacement(
  membership: Membership,
  slot: Slot,
  segment: SegmentId,
  hydrated = false,
): Membership {
  const replacement = { segment, reason: 'suspected' as const, joinedAt: null, hydrated };
  return {
    ...membership,
    epoch: membership.epoch + 1,
    places: membership.places.map((place) =>
      place.slot === slot ? { ...place, replacement } : place,
    ),
  };
}

/** Ends the replacement in a slot, keeping either the old or the new segment. */
const endReplacement = (membership: Membership, slot: Slot, keep: 'old' | 'new'): Membership => ({
  ...membership,
  epoch: membership.epoch + 1,
  places: membership.places.map((place) => {
    if (place.slot !== slot || place.replacement === null) return place;
    const member = keep === 'new' ? place.replacement.segment : place.member;
    return { ...place, member, replacement: null };
  }),
});

const ZONE_C_SLOTS: readonly Slot[] = ['e', 'f'];
const beginModelChange = (
  membership: Membership,
  model: EffectiveQuorumModel,
  away: readonly Slot[],
): Membership => ({
  ...membership,
  epoch: membership.epoch + 1,
  towards: { model, away },
});
const completeModelChange = (membership: Membership): Membership => ({
  ...membership,
  epoch: membership.epoch + 1,
  model: membership.towards?.model ?? membership.model,
  away: membership.towards?.away ?? [],
  towards: null,
});

const withHydration = (membership: Membership, hydrated: boolean): Membership => ({
  ...membership,
  places: membership.places.map((place) =>
    place.replacement === null
      ? place
      : { ...place, replacement: { ...place.replacement, hydrated } },
  ),
});

/** Returns every transition of one replacement: added, hydrated, and then completed or canceled. */
function replacementTransitions(
  start: Membership,
  slot: Slot,
  segment: SegmentId,
): readonly Transition[] {
  const added = withReplacement(start, slot, segment);
  const hydrated = withHydration(added, true);
  return [
    [start, added],
    [added, hydrated],
    [hydrated, endReplacement(hydrated, slot, 'new')],
    [added, endReplacement(added, slot, 'old')],
    [hydrated, endReplacement(hydrated, slot, 'old')],
  ];
}
type Transition = readonly [Membership, Membership];

/**
 * Returns the transitions of one replacement and of two overlapping replacements. For 4/6, also
 * includes dropping and restoring an AZ.
 */
function transitionsOf(model: QuorumModelName): readonly Transition[] {
  const start = initialMembershipOf(model);
  const slots = slotsOfModel(model);
  const single = slots.flatMap((slot) => replacementTransitions(start, slot, '0/g@A3'));
  const double = slots.flatMap((one) =>
    slots
      .filter((other) => other !== one)
      .flatMap((other) =>
        [false, true].flatMap((hydrated) =>
          replacementTransitions(withReplacement(start, one, '0/g@A3', hydrated), other, '0/h@A4'),
        ),
      ),
  );
  return [...single, ...double, ...(model === '4/6' ? zoneLossTransitions(start) : [])];
}

function zoneLossTransitions(start: Membership): readonly Transition[] {
  const leaving = beginModelChange(start, '3/4', ZONE_C_SLOTS);
  const without = completeModelChange(leaving);
  const returning = beginModelChange(without, '4/6', []);
  const back = completeModelChange(returning);
  const steps: readonly Transition[] = [
    [start, leaving],
    [leaving, without],
    [without, returning],
    [returning, back],
    [leaving, { ...leaving, epoch: leaving.epoch + 1, towards: null }],
  ];
  const repairs = [leaving, without, returning].flatMap((each) =>
    (['a', 'f'] as const).flatMap((slot) => replacementTransitions(each, slot, '0/g@A3')),
  );
  return [...steps, ...repairs];
}

describe('the write and read sets of SIGMOD’18 §4.1', () => {
  const one = initialMembershipOf('4/6');
  const two = withReplacement(one, 'f', '0/g@C3');
  const both = withReplacement(two, 'e', '0/h@C4');

  it('match the paper’s expressions in each epoch', () => {
    const print = (quorum: SegmentQuorum): string =>
      'k' in quorum
        ? `${quorum.k}/${quorum.of.length} of ${formatMemberSet(quorum.of)}`
        : 'and' in quorum
          ? quorum.and.map(print).join(' AND ')
          : quorum.or.map(print).join(' OR ');
    const rows = (membership: Membership) => [
      membership.epoch,
      print(writeQuorumOf(membership)),
      print(readQuorumOf(membership)),
    ];
    expect(rows(one)).toEqual([1, '4/6 of abcdef', '3/6 of abcdef']);
    expect(rows(two)).toEqual([2, '4/6 of abcdef AND 4/6 of abcdeg', '3/6 of abcdef']);
    expect(rows(withHydration(two, true))).toEqual([
      2,
      '4/6 of abcdef AND 4/6 of abcdeg',
      '3/6 of abcdef OR 3/6 of abcdeg',
    ]);
    expect(rows(endReplacement(two, 'f', 'new'))).toEqual([3, '4/6 of abcdeg', '3/6 of abcdeg']);
    expect(rows(endReplacement(two, 'f', 'old'))).toEqual([3, '4/6 of abcdef', '3/6 of abcdef']);
    expect(print(writeQuorumOf(both))).toBe(
      '4/6 of abcdef AND 4/6 of abcdeg AND 4/6 of abcdfh AND 4/6 of abcdgh',
    );
    expect(print(readQuorumOf(withHydration(both, true)))).toBe(
      '3/6 of abcdef OR 3/6 of abcdeg OR 3/6 of abcdfh OR 3/6 of abcdgh',
    );
  });

  it('have 15 minimal write sets during one replacement: five of size 4 and ten of size 5', () => {
    const sets = minimalQuorumSets(writeQuorumOf(two)).map(formatMemberSet);
    expect(sets.length).toBe(15);
    expect(sets.filter((set) => set.length === 4).toSorted()).toEqual([
      'abcd',
      'abce',
      'abde',
      'acde',
      'bcde',
    ]);
    expect(sets.filter((set) => set.length === 5).length).toBe(10);
    expect(sets).toContain('abcfg');
  });

  it('have 15 minimal write sets during two replacements: ABCD, eight of size 5 and six of size 6', () => {
    const sets = minimalQuorumSets(writeQuorumOf(both)).map(formatMemberSet);
    expect([4, 5, 6].map((size) => sets.filter((set) => set.length === size).length)).toEqual([
      1, 8, 6,
    ]);
    for (const set of ['abcd', 'abceh', 'abcfg', 'abefgh']) expect(sets).toContain(set);
  });
});

describe('a membership change recorded by a write quorum of both member sets', () => {
  const one = initialMembershipOf('4/6');
  const two = withReplacement(one, 'f', '0/g@C3');

  it('leaves at most two segments that accept the old membership epoch', () => {
    const before = quorumMembers(writeQuorumOf(one));
    const staleMemberCounts = minimalQuorumSets(writeQuorumOf(two)).map(
      (recorded) => before.filter((id) => !recorded.includes(id)).length,
    );
    expect(Math.max(...staleMemberCounts)).toBe(2);
  });

  it('keeps new writes readable whether it is completed or canceled', () => {
    for (const keep of ['new', 'old'] as const)
      expect(
        disjointQuorumPairs(writeQuorumOf(two), readQuorumOf(endReplacement(two, 'f', keep))),
      ).toEqual([]);
  });

  it('leaves every older record on four of the six new members once the replacement is hydrated', () => {
    const after = writeQuorumOf(endReplacement(two, 'f', 'new'));
    for (const held of minimalQuorumSets(writeQuorumOf(one)))
      expect(satisfiesQuorum(after, (id) => id === '0/g@C3' || held.includes(id))).toBe(true);
  });
});

describe('counting a read quorum before hydration', () => {
  it('leaves 10 of 450 pairs of an old write set and a new read set without overlap if the new member is empty', () => {
    const write = writeQuorumOf(initialMembershipOf('4/6'));
    const early = readQuorumOf(withReplacement(initialMembershipOf('4/6'), 'f', '0/g@C3', true));
    expect(minimalQuorumSets(write).length * minimalQuorumSets(early).length).toBe(450);
    const missed = disjointQuorumPairs(write, early);
    expect(missed.length).toBe(10);
    expect(missed).toContain('abcf deg');
    const late = readQuorumOf(withReplacement(initialMembershipOf('4/6'), 'f', '0/g@C3'));
    expect(disjointQuorumPairs(write, late)).toEqual([]);
  });

  it('leaves 6 of 90 pairs of an old write set and a 2/4 read set without overlap, but none with 3/4 read sets', () => {
    const write = writeQuorumOf(initialMembershipOf('4/6'));
    const survivors = readQuorumOf(
      completeModelChange(beginModelChange(initialMembershipOf('4/6'), '3/4', ZONE_C_SLOTS)),
    );
    expect(minimalQuorumSets(write).length * minimalQuorumSets(survivors).length).toBe(90);
    expect(disjointQuorumPairs(write, survivors).length).toBe(6);
    expect(disjointQuorumPairs(write, { k: 3, of: quorumMembers(survivors) })).toEqual([]);
  });
});

const zonesOf = (slots: readonly Slot[]): readonly (readonly Slot[])[] =>
  [
    ['a', 'b'],
    ['c', 'd'],
    ['e', 'f'],
  ].map((zone) => slots.filter((slot) => zone.includes(slot)));

/** True if the remaining segments satisfy the quorum after the given slots are lost. */
const survivesLoss = (quorum: SegmentQuorum, lost: readonly Slot[]): boolean =>
  satisfiesQuorum(quorum, (id) => !lost.some((slot) => segmentId(0, slot) === id));

/**
 * Returns how many of the possible AZ failures, and how many of the AZ+1 failures, a quorum
 * survives.
 */
function tolerance(
  model: QuorumModelName,
  quorumOf: (m: Membership) => SegmentQuorum,
): readonly string[] {
  const membership = initialMembershipOf(model);
  const slots = slotsOfModel(model);
  const zones = zonesOf(slots).filter((zone) => zone.length > 0);
  const zonePlusOneLosses = zones.flatMap((zone) =>
    slots.filter((slot) => !zone.includes(slot)).map((slot) => [...zone, slot]),
  );
  const survived = (losses: readonly (readonly Slot[])[]): string =>
    `${losses.filter((lost) => survivesLoss(quorumOf(membership), lost)).length} of ${losses.length}`;
  return [survived(zones), survived(zonePlusOneLosses)];
}

describe('fault tolerance of each quorum model', () => {
  it.each([
    ['4/6', ['3 of 3', '0 of 12'], ['3 of 3', '12 of 12']],
    ['full-tail', ['3 of 3', '0 of 12'], ['3 of 3', '12 of 12']],
    ['6/6', ['0 of 3', '0 of 12'], ['3 of 3', '12 of 12']],
    ['2/3', ['3 of 3', '0 of 6'], ['3 of 3', '0 of 6']],
    ['3/4', ['0 of 2', '0 of 4'], ['2 of 2', '0 of 4']],
  ] as const)('%s: survives the expected AZ and AZ+1 failures', (model, writes, reads) => {
    expect(tolerance(model, writeQuorumOf)).toEqual(writes);
    expect(tolerance(model, readQuorumOf)).toEqual(reads);
  });
});

describe('full and tail segments', () => {
  const membership = initialMembershipOf('full-tail');
  const tripleFailures = SLOTS.flatMap((a, i) =>
    SLOTS.slice(i + 1).flatMap((b, j) => SLOTS.slice(i + j + 2).map((c) => [a, b, c])),
  );

  it('have one of each kind in every zone', () => {
    for (const zone of zonesOf(SLOTS)) {
      const kinds = membership.places.filter(({ slot }) => zone.includes(slot));
      expect(kinds.map(({ kind }) => kind).toSorted()).toEqual(['full', 'tail']);
    }
  });

  it('keep a read quorum after 19 of the 20 possible three-segment failures, and a write quorum after only one of them', () => {
    const readable = tripleFailures.filter((lost) => survivesLoss(readQuorumOf(membership), lost));
    const writable = tripleFailures.filter((lost) => survivesLoss(writeQuorumOf(membership), lost));
    expect([tripleFailures.length, readable.length]).toEqual([20, 19]);
    expect(tripleFailures.filter((lost) => !readable.includes(lost))).toEqual([['a', 'c', 'e']]);
    expect(writable).toEqual([['b', 'd', 'f']]);
  });

  it('would miss a write to the three full segments if any three formed a read quorum', () => {
    const broken = initialMembership(
      { quorumModel: 'full-tail', mutations: ['three-of-any-with-tails'] },
      0,
    );
    expect(disjointQuorumPairs(writeQuorumOf(broken), readQuorumOf(broken))).toEqual(['ace bdf']);
    expect(disjointQuorumPairs(writeQuorumOf(membership), readQuorumOf(membership))).toEqual([]);
  });
});

describe('quorums during a membership change', () => {
  const expectOverlap = (one: SegmentQuorum, other: SegmentQuorum, what: string): void => {
    expect(disjointQuorumPairs(one, other), what).toEqual([]);
  };

  it.each(MODELS)(
    '%s: every write set overlaps every read set and every other write set',
    (model) => {
      const seen = new Set<string>();
      for (const membership of transitionsOf(model).flat()) {
        const key = JSON.stringify([writeQuorumOf(membership), readQuorumOf(membership)]);
        if (seen.has(key)) continue;
        seen.add(key);
        expectOverlap(writeQuorumOf(membership), readQuorumOf(membership), `${key} write and read`);
        expectOverlap(
          writeQuorumOf(membership),
          writeQuorumOf(membership),
          `${key} write and write`,
        );
      }
      expect(seen.size).toBeGreaterThan(6);
    },
  );

  it.each(MODELS)(
    '%s: every write set before a step overlaps every write set after it',
    (model) => {
      const seen = new Set<string>();
      for (const [before, after] of transitionsOf(model)) {
        const key = JSON.stringify([writeQuorumOf(before), writeQuorumOf(after)]);
        if (seen.has(key)) continue;
        seen.add(key);
        expectOverlap(writeQuorumOf(before), writeQuorumOf(after), key);
      }
      expect(seen.size).toBeGreaterThan(6);
    },
  );

  it('four healthy members form a write quorum while the other two are replaced', () => {
    const both = withReplacement(
      withReplacement(initialMembershipOf('4/6'), 'f', '0/g@C3'),
      'e',
      '0/h@C4',
    );
    const lost: readonly string[] = ['0/e', '0/f', '0/g@C3', '0/h@C4'];
    expect(satisfiesQuorum(writeQuorumOf(both), (id) => !lost.includes(id))).toBe(true);
  });

  it('a write quorum of three allows disjoint write sets', () => {
    const broken = initialMembership({ quorumModel: '4/6', mutations: ['three-writes'] }, 0);
    expect(disjointQuorumPairs(writeQuorumOf(broken), writeQuorumOf(broken)).length).toBe(20);
  });
});

describe('the read set', () => {
  it.each(MODELS)('%s: is the dual of the write set', (model) => {
    const members = slotsOfModel(model).map((slot) => ({
      member: segmentId(0, slot),
      kind: initialMembershipOf(model).places.find((place) => place.slot === slot)?.kind ?? 'full',
    }));
    const write = modelWriteQuorum(model, members);
    const read = modelReadQuorum(model, members);
    const all = quorumMembers(write);
    for (let bits = 0; bits < 2 ** all.length; bits++) {
      const has = (id: SegmentId): boolean => (bits & (1 << all.indexOf(id))) !== 0;
      expect(satisfiesQuorum(read, has)).toBe(!satisfiesQuorum(write, (id) => !has(id)));
    }
  });
});

import { pairs, range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import type { Account, AccountEntry } from '../../../analysis/account/account.ts';
import type { Stretch } from '../../../analysis/account/clients/experience.ts';
import { burstAct } from '../../../scenario/compare/burst.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import { AppendLog } from '../../../sim/engine/containers/append-log.ts';
import { millis } from '../../../sim/engine/time.ts';
import { eventAxis, timeAxis } from './axis.ts';
import { isToScale } from './knots.ts';
import { type Box, layOutLane, layOutMarks, placeMarks } from './layout.ts';

const HOUR_MS = 3_600_000;

const actionsAt = (...times: readonly number[]) =>
  times.map(
    (ms, k) =>
      ({
        action: { number: k + 1, status: 'applied', interventions: [] as unknown },
        at: { timeUs: millis(ms), n: 0 },
        label: 'B2 killed',
      }) as AccountEntry,
  );

const stretch = (kind: Stretch['kind'], fromMs: number, toMs: number) =>
  ({
    kind,
    fromUs: millis(fromMs),
    toUs: millis(toMs),
    count: 30,
    medianWaitUs: 3_400,
    isOpen: false,
  }) as Stretch;

function layOut(
  entries: readonly AccountEntry[],
  writes: readonly Stretch[],
  edgeMs: number,
  widthPx = 700,
) {
  const untilUs = millis(edgeMs);
  const { axis } = timeAxis(
    [
      {
        entries,
        writes,
        commits: AppendLog.empty(),
        reads: [] as readonly Stretch[],
        failovers: [] as Account['failovers'],
        waits: { oldestUs: null },
      } as Account,
    ],
    untilUs,
    widthPx,
  );
  const space = {
    axis,
    widthPx,
    isNarrow: widthPx < 400,
    measure: (text: string) => 6.5 * text.length,
  };
  return {
    axis,
    x: (ms: number) => axis(millis(ms)) * widthPx,
    marks: layOutMarks(space, placeMarks(space, entries)).filter(({ kind }) => kind !== 'stem'),
    lane: layOutLane(space, writes, { requests: 'writes', isTall: true, untilUs }),
  };
}

const textOf = (boxes: readonly Box[]) =>
  boxes.map(({ text }) => text.replace(/\s/g, ' ')).join('|');

const ACTIONS = actionsAt(30, 60, 120, 150);
const WRITES = [
  stretch('normal', 0, 60),
  stretch('slower', 60, 120),
  stretch('stopped', 120, 251),
  stretch('slower', 251, 300),
];

it.each([26_000, 60_000, HOUR_MS])('keeps a burst readable on an axis of %i ms', (edgeMs) => {
  const [added, burst] = actionsAt(500, 25_000) as [AccountEntry, AccountEntry];
  const action = { ...burst.action!, interventions: [{ at: burst.at, act: burstAct(1_500, 1) }] };
  const { x } = layOut([added, { ...burst, action }], [], edgeMs, 300);
  expect(x(25_500) - x(25_000)).toBeGreaterThan(35);
  expect(x(26_000) - x(25_500)).toBeGreaterThan(35);
});

it('draws the reads that moved to the writer as one piece, across later actions', () => {
  const detours = [
    {
      replica: 'R1',
      fromUs: millis(1_000),
      movedUs: millis(1_066),
      toUs: millis(9_000),
      isOpen: true,
    },
  ];
  const reads: readonly Stretch[] = [
    stretch('normal', 0, 1_000),
    { ...stretch('stopped', 1_000, 1_066), count: 0, detours },
    { ...stretch('normal', 1_066, 5_000), detours },
    { ...stretch('normal', 5_000, 9_000), detours, isOpen: true },
  ];
  const untilUs = millis(9_000);
  const space = {
    axis: layOut([], [], 9_000).axis,
    widthPx: 1_400,
    isNarrow: false,
    measure: (text: string) => 6.5 * text.length,
  };
  const lane = layOutLane(space, reads, { requests: 'reads', isTall: false, untilUs });
  expect(lane.map(({ kind }) => kind)).toEqual(['normal', 'stopped', 'moved', 'outage-label']);
  expect(textOf(lane)).toBe('||moved to the writer (R1 silent for 8.0 s)|no reads 66 ms →');
});

it('tells failing writes from an idle time and from a lock wait', () => {
  const writes: readonly Stretch[] = [
    stretch('none', 0, 100),
    { ...stretch('none', 100, 200), onlyFails: true },
    { ...stretch('none', 200, 300), waitsForLock: true },
  ];
  const { lane } = layOut([], writes, 300);
  expect(lane.map(({ kind }) => kind)).toEqual(['normal', 'none', 'none']);
  expect(textOf(lane)).toBe('|every write failed|waiting for a lock');
});

describe('the axis', () => {
  it('is to scale where the spans are alike', () => {
    const { x } = layOut(actionsAt(60, 120, 260), WRITES, 300);
    expect((x(251) - x(120)) / x(30)).toBeCloseTo(131 / 30);
    expect(isToScale(layOut([], [], 300).axis)).toBe(true);
  });

  it.each([0, HOUR_MS])('keeps milliseconds legible beside an hour, from %i ms', (startMs) => {
    const { axis, x } = layOut(actionsAt(startMs + 30, startMs + 60), [], HOUR_MS + 100);
    expect(x(startMs + 60) - x(startMs + 30)).toBeGreaterThan(80);
    expect(isToScale(axis)).toBe(false);
  });

  it('moves a mark only a few times in an hour of play', () => {
    const places = range(1_000).map((k) => layOut(ACTIONS, WRITES, 300 * 1.01 ** k).x(150));
    expect(new Set(places).size).toBeLessThanOrEqual(3);
  });

  it('can space events evenly, without reading one that is not cached', () => {
    const eventAt = (count: number) => {
      expect(count).toBeGreaterThanOrEqual(90);
      return { timeUs: count ** 2 } as AuroraEvent;
    };
    const { axis: scale } = eventAxis(
      { cachedRange: () => ({ from: 90, to: 500 }), eventAt },
      500 ** 2,
    );
    expect([96, 192, 384].map((count) => scale(count ** 2))).toEqual([0.1875, 0.375, 0.75]);
    expect(scale.invert(1)).toBeGreaterThan(500 ** 2);
  });
});

describe('a lane', () => {
  it('always prints the outage, and never a latency as a bare number', () => {
    for (const widthPx of range(180, 1_400, 20)) {
      const text = textOf(layOut(ACTIONS, WRITES, 300, widthPx).lane);
      expect(text).toMatch(/stopped (for )?131\sms/);
      if (widthPx >= 900) expect(text).toMatch(/3\.4\sms/);
      expect(text).not.toMatch(/3\.4\sms(?! each| per commit)/);
    }
  });

  it('draws idle times and normal commits as one band without words', () => {
    const writes = [
      stretch('normal', 0, 30),
      stretch('none', 30, 60),
      stretch('few', 60, 120),
      stretch('none', 120, 300),
    ];
    expect(layOut(ACTIONS, writes, 300).lane).toMatchObject([{ kind: 'normal', text: '' }]);
  });

  it('makes room on a phone for an outage’s label inside it', () => {
    const { lane } = layOut(
      actionsAt(200, 400, 600, 800),
      [stretch('stopped', 600, 700)],
      2_000,
      280,
    );
    expect(lane).toMatchObject([{ kind: 'stopped', text: 'stopped\n100\u00a0ms' }]);
  });

  it.each([280, 900])('shows in %i px that writes cannot commit before any waits', (widthPx) => {
    const last = { ...stretch('few', 304, 306), isOpen: true, blockedFromUs: millis(305) };
    const { lane } = layOut(actionsAt(210, 257, 304), [last], 306, widthPx);
    expect(lane.at(-1)?.kind).toBe('blocked');
    expect(textOf(lane)).toContain('cannot commit');
  });

  it.each([280, 900])('labels a young outage inside it in %i px, and moves no mark', (widthPx) => {
    const places = [337, 340, 344].map((ms) => {
      const writes = [{ ...stretch('stopped', 334, ms), isOpen: true }];
      const { lane, x } = layOut(actionsAt(210, 257, 304), writes, ms, widthPx);
      expect(lane).toMatchObject([{ kind: 'stopped', text: expect.stringContaining('ms') }]);
      return Math.round(x(304));
    });
    expect(new Set(places).size).toBe(1);
  });

  it('draws each of many outages, and labels the longest', () => {
    const starts = range(100, 10_100, 100);
    const writes = starts.map((ms) => stretch('stopped', ms, ms + (ms === 5_000 ? 77 : 20)));
    const { lane } = layOut(actionsAt(...starts), writes, 10_100, 320);
    expect(lane.filter(({ kind, left, right }) => kind === 'stopped' && right > left)).toHaveLength(
      100,
    );
    expect(textOf(lane)).toMatch(/77\sms/);
  });
});

describe('the marks', () => {
  it.each([250, 1_200])('number all of 200 actions in %i px without an overlap', (widthPx) => {
    const { marks } = layOut(actionsAt(...range(30, 6_030, 30)), [], 6_030, widthPx);
    for (const [a, b] of pairs(marks)) expect(b.left).toBeGreaterThanOrEqual(a.right);
    expect(marks.at(-1)!.right).toBeLessThanOrEqual(widthPx + 8);
    const numbers = marks
      .filter(({ kind }) => kind === 'action')
      .flatMap(({ text }) => {
        const [first = 0, last = first] = text.split('–').map(Number);
        return range(first, last + 1);
      });
    expect(numbers).toEqual(range(1, 201));
  });

  it('tell apart actions that are left out or scheduled, and Aurora’s own events', () => {
    const [first, second, third, fourth] = actionsAt(30, 30, 60, 90);
    const entries: AccountEntry[] = [
      first!,
      { ...second!, action: { ...second!.action!, status: 'chosen' } },
      { ...third!, action: null },
      { ...fourth!, isAhead: true },
    ];
    const kinds = layOut(entries, [], 70).marks.map(({ kind }) => kind);
    expect(kinds.filter((kind) => kind !== 'label')).toEqual([
      'action',
      'left-out',
      'aurora',
      'scheduled',
    ]);
  });
});

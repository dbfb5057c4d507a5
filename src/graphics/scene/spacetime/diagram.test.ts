import { describe, expect, it } from 'vitest';
import type { ActorLocalEvent, SentMessage } from '../../../analysis/history/messages/message.ts';
import { interventionAt, recordRun } from '../../../analysis/history/messages/played.testkit.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import { hitTargetAt, type PictureSize } from '../drawing/picture.ts';
import { illegibleIn, itemsIn, SIZES, sceneTexts, testViewport } from '../texts.testkit.ts';
import { describeCursorStop, stopsOf } from './cursor.ts';
import { type Diagram, diagramOf } from './diagram.ts';

import { lineOf } from './lines.ts';
import { runsOf } from './marks.ts';
import { describePayload } from './message-words.ts';
import { runAt } from './opened.ts';
import type { SpacetimeDisplayOptions } from './seen.ts';
import { waitParts } from './write-words.ts';

const [ROOM] = SIZES;

const LOOK: SpacetimeDisplayOptions = {
  labels: 'usual',
  group: 0,
  selected: null,
  pointed: null,
  pxPerMs: null,
  folds: true,
  endUs: null,
  nowUs: 0,
  cursor: null,
  opened: null,
};

function diagramAt(
  untilMs: number,
  look: Partial<SpacetimeDisplayOptions> = {},
  interventions: readonly Intervention[] = [],
  size: PictureSize = ROOM,
) {
  const { history, view } = recordRun(untilMs, interventions);
  const full = { ...LOOK, nowUs: view.timeUs, ...look };
  return { history, view, diagram: diagramOf(view, history, full, testViewport(size)) };
}

const all = ({ scene }: Diagram) => itemsIn(scene);

describe('the space-time diagram', () => {
  it('has the writer between the zones, and a lane for each copy in its zone', () => {
    const { all: lanes, bands, writer } = diagramAt(20).diagram.plan.lanes;
    const copies = lanes.filter(({ kind }) => kind === 'member');
    expect(copies.map(({ name }) => name).sort()).toEqual('A1 A2 B1 B2 C1 C2'.split(' '));
    for (const { name, y } of copies)
      expect(bands.find((band) => y > band.y && y < band.y + band.h)?.zone).toBe(name[0]);
    const middle = lanes.find(({ id }) => id === writer)!.y;
    expect(new Set(copies.map(({ y }) => y < middle)).size).toBe(2);
  });

  it.each(SIZES)('can be read in $widthPx × $heightPx', (size) => {
    const trouble = [
      interventionAt(0.5, { op: 'drop-next', target: '0/e' }),
      interventionAt(7, { op: 'crash', target: 'B1' }),
    ];
    for (const group of [0, 'all'] as const)
      for (const untilMs of [1.2, 8, 20, 61])
        expect(illegibleIn(diagramAt(untilMs, { group }, trouble, size).diagram.scene)).toEqual([]);
  });

  it('says so before anything has happened', () => {
    expect(diagramAt(0).diagram.description).toBe('Nothing has happened yet.');
  });

  it('has every line run to the right, and end at the present when it is under way', () => {
    const { plan } = diagramAt(1.2).diagram;
    const lines = plan.messages.map((seen) => lineOf(plan, seen));
    for (const { x0, x1 } of lines) expect(x1).toBeGreaterThanOrEqual(x0);
    const ends = lines.filter(({ state }) => state === 'under way').map(({ x1 }) => x1);
    expect(new Set(ends)).toEqual(new Set([plan.xOf(plan.options.nowUs)]));
  });

  it('keeps one scale, to the microsecond', () => {
    const { plan } = diagramAt(2, { group: 'all', folds: false, pxPerMs: 400 }).diagram;
    expect(plan.messages.length).toBeGreaterThan(10);
    for (const seen of plan.messages) {
      const { x0, x1, state } = lineOf(plan, seen);
      if (state === 'arrived')
        expect((x1 - x0) / 0.4).toBeCloseTo(seen.message.dueUs - seen.message.sentUs, 3);
    }
  });

  it('ends a lost message in a cross with its reason', () => {
    const { history, diagram } = diagramAt(2, { group: 2 }, [
      interventionAt(0.5, { op: 'drop-next', target: '2/e' }),
    ]);
    const lost = history.messages.find((message) => message.lost !== null);
    const ids = all(diagram).map(({ id }) => id);
    expect(ids).toContain(`m${lost!.order}.cross`);
    expect(ids).not.toContain(`m${lost!.order}.glyph`);
    expect(sceneTexts(diagram.scene)).toContain('dropped by the user');
  });

  it('has a sail for each of the four answers that counted, and their parts make the whole wait', () => {
    const { diagram } = diagramAt(2, { group: 'all' });
    const { write } = diagram.plan;
    expect(all(diagram).filter(({ id }) => id.startsWith('sail '))).toHaveLength(4);
    expect(write?.trips.filter(({ part }) => part === 'decides')).toHaveLength(1);
    const { durableUs, closedUs } = write!.commit;
    expect(waitParts(write!).reduce((sum, [, us]) => sum + us, 0)).toBe(durableUs! - closedUs);
  });

  it('tells the deeds of an opened pill one by one, within the picture', () => {
    const wide = { folds: false, pxPerMs: 3 };
    const recovered = [
      interventionAt(20, { op: 'crash', target: 'W' }),
      interventionAt(40, { op: 'restore', target: 'W' }),
    ];
    const { diagram } = diagramAt(400, wide, recovered);
    const [pill] = diagram.pills;
    const { x, y, w, h } = pill!.box;
    const spot = hitTargetAt(diagram, x + w / 2, y + h / 2)!;
    expect(spot.name).toMatch(/in a row.*Click to expand\.$/);
    const { diagram: told } = diagramAt(400, { ...wide, opened: runAt(spot) }, recovered);
    const rows = all(told).filter(({ id }) => id.startsWith('opened.row'));
    expect(rows.length).toBe(Math.min(9, pill!.run.events.length));
    const card = all(told).find(({ id }) => id === 'opened.card')!;
    expect(card.kind === 'rect' && card.x + card.w).toBeLessThanOrEqual(ROOM.widthPx);
    expect(card.kind === 'rect' && card.y + card.h).toBeLessThanOrEqual(ROOM.heightPx);
  });

  it('has in ink what could have mattered to the write, and not the answers that came after', () => {
    const { write, cone } = diagramAt(3, { group: 'all' }).diagram.plan;
    expect(write?.trips).toHaveLength(6);
    for (const { back, part } of write!.trips)
      expect(cone?.messages.has(back!.order)).toBe(part !== 'late');
  });

  it('shows the cone of what is selected, but not of what is not to be seen', () => {
    const coneFor = (selected: SpacetimeDisplayOptions['selected']) =>
      diagramAt(2, { group: 2, selected }).diagram.plan.cone;
    expect(coneFor({ kind: 'segment', id: '2/c' })).not.toEqual(coneFor(null));
    expect(coneFor({ kind: 'record', id: '999999' })).toEqual(coneFor(null));
  });

  it('finds with the pointer what is drawn there, and tells it', () => {
    const { diagram } = diagramAt(61);
    const { plan } = diagram;
    const seen = plan.messages.find(({ message }) => message.kind === 'redo');
    const { x0, y0, x1, y1 } = lineOf(plan, seen!);
    const spot = hitTargetAt(diagram, x1 - (x1 - x0) * 0.02, y1 - (y1 - y0) * 0.02);
    expect(spot?.name).toMatch(/^Redo batch \(LSN \d+/);
    expect(spot?.entity?.kind).toBe('record');
    expect(hitTargetAt(diagram, 20, plan.lanes.of('W')!.y)?.entity).toEqual({
      kind: 'instance',
      id: 'W',
    });
  });

  it('describes an ack by its batch, since a segment with a gap is not complete up to it', () => {
    const { messages } = diagramAt(61).diagram.plan.history;
    const ack = messages.find(({ kind }) => kind === 'ack')!;
    expect(describePayload({ ...ack, first: 1058, last: 1060, count: 3 })).toBe('LSN 1058–1060 ×3');
    expect(describePayload({ ...ack, first: 1040, last: 1040, count: 0 })).toBe('SCL 1040');
  });

  it('reads every end and deed of a lane in order', () => {
    const { diagram } = diagramAt(61, { pxPerMs: 20 });
    const stops = stopsOf(diagram.plan, 'W');
    expect(stops.length).toBeGreaterThan(50);
    const ns = stops.map(({ n }) => n);
    expect(ns).toEqual(ns.toSorted((a, b) => a - b));
    expect(stops.every((stop) => describeCursorStop(diagram.plan, stop).endsWith('.'))).toBe(true);
  });
});

describe('runs of the same deed', () => {
  const lane = { id: 'x' } as Diagram['plan']['lanes']['all'][number];
  const other = { id: 'y' } as typeof lane;
  const event = (n: number) => ({
    event: { id: `${n}`, n, atUs: n, action: 'persist' } as ActorLocalEvent,
    lane,
  });

  it('fold, unless a message comes or goes in between', () => {
    const events = [1, 3, 5, 9].map(event);
    expect(runsOf({ events, messages: [] }).map((run) => run.events.length)).toEqual([4]);
    const message = { sentN: 4, arrivedN: 8 } as SentMessage;
    const messages = [{ message, from: lane, to: other }];
    expect(runsOf({ events, messages }).map((run) => run.events.length)).toEqual([2, 2]);
  });
});

import { describe, expect, it } from 'vitest';
import { commitLatencyBreakdown } from '../../../analysis/spacetime/messages/followed-write.ts';
import type { ActorLocalEvent, SentMessage } from '../../../analysis/spacetime/messages/message.ts';
import {
  interventionAt,
  recordRun,
} from '../../../analysis/spacetime/messages/recorded-run.testkit.ts';
import type { Intervention } from '../../../sim/aurora/intervention.ts';
import { hitTargetAt, type PictureSize } from '../drawing/picture.ts';
import {
  findIllegibleTexts,
  sceneItems,
  sceneTexts,
  testViewport,
  VIEWPORT_SIZES,
} from '../texts.testkit.ts';
import { cursorStopsOnLane, describeCursorStop } from './cursor.ts';
import { renderSpacetimeDiagram, type SpacetimeDiagram } from './diagram.ts';
import { groupEventStreaks } from './event-marks.ts';
import { streakIdOfTarget } from './expanded-pill.ts';
import { messageLineOf } from './message-lines.ts';
import { describePayload } from './message-text.ts';
import { spacetimeOptions } from './options.testkit.ts';
import type { SpacetimeDisplayOptions } from './spacetime-types.ts';

const [DEFAULT_SIZE] = VIEWPORT_SIZES;

function diagramAt(
  untilMs: number,
  overrides: Partial<SpacetimeDisplayOptions> = {},
  interventions: readonly Intervention[] = [],
  size: PictureSize = DEFAULT_SIZE,
) {
  const { history, view } = recordRun(untilMs, interventions);
  const options = spacetimeOptions({ nowUs: view.timeUs, ...overrides });
  return {
    history,
    view,
    diagram: renderSpacetimeDiagram(view, history, options, testViewport(size)),
  };
}

const diagramItems = ({ scene }: SpacetimeDiagram) => sceneItems(scene);

describe('the space-time diagram', () => {
  it("puts the client and the writer above the storage lanes, and each segment's lane in its zone", () => {
    const { all: lanes, bands, writerId } = diagramAt(20).diagram.layout.lanes;
    const segmentLanes = lanes.filter(({ kind }) => kind === 'member');
    expect(segmentLanes.map(({ name }) => name).sort()).toEqual('A1 A2 B1 B2 C1 C2'.split(' '));
    for (const { name, y } of segmentLanes)
      expect(bands.find((band) => y > band.y && y < band.y + band.h)?.zone).toBe(name[0]);
    expect(lanes.slice(0, 2).map(({ id }) => id)).toEqual(['clients', writerId]);
  });

  it.each(VIEWPORT_SIZES)('keeps all text legible at $widthPx × $heightPx', (size) => {
    const faults = [
      interventionAt(0.5, { op: 'drop-next', target: '0/e' }),
      interventionAt(7, { op: 'crash', target: 'B1' }),
    ];
    for (const group of [0, 'all'] as const)
      for (const untilMs of [1.2, 8, 20, 61])
        expect(
          findIllegibleTexts(diagramAt(untilMs, { group }, faults, size).diagram.scene),
        ).toEqual([]);
  });

  it('reports that nothing has happened at the start of a run', () => {
    expect(diagramAt(0).diagram.description).toBe('Nothing has happened yet.');
  });

  it('draws every line left to right, and ends in-flight lines at the current time', () => {
    const { layout } = diagramAt(1.2).diagram;
    const lines = layout.messages.map((visible) => messageLineOf(layout, visible));
    for (const { x0, x1 } of lines) expect(x1).toBeGreaterThanOrEqual(x0);
    const ends = lines.filter(({ state }) => state === 'under way').map(({ x1 }) => x1);
    expect(new Set(ends)).toEqual(new Set([layout.xOf(layout.options.nowUs)]));
  });

  it('draws the duration of every message to the same scale', () => {
    const { layout } = diagramAt(2, { group: 'all', collapseIdle: false, pxPerMs: 400 }).diagram;
    expect(layout.messages.length).toBeGreaterThan(10);
    for (const visible of layout.messages) {
      const { x0, x1, state } = messageLineOf(layout, visible);
      if (state === 'arrived')
        expect((x1 - x0) / 0.4).toBeCloseTo(visible.message.dueUs - visible.message.sentUs, 3);
    }
  });

  it('ends a lost message with a cross and the reason for the loss', () => {
    const { history, diagram } = diagramAt(2, { group: 2 }, [
      interventionAt(0.5, { op: 'drop-next', target: '2/e' }),
    ]);
    const lost = history.messages.find((message) => message.lost !== null);
    const ids = diagramItems(diagram).map(({ id }) => id);
    expect(ids).toContain(`m${lost!.order}.cross`);
    expect(ids).not.toContain(`m${lost!.order}.glyph`);
    expect(sceneTexts(diagram.scene)).toContain('dropped by the user');
  });

  it('shades the four round trips of the quorum, and breaks the commit latency into parts that add up', () => {
    const { diagram } = diagramAt(2, { group: 'all' });
    const { write } = diagram.layout;
    expect(diagramItems(diagram).filter(({ id }) => id.startsWith('sail '))).toHaveLength(4);
    expect(write?.roundTrips.filter(({ role }) => role === 'completes-quorum')).toHaveLength(1);
    const { durableUs, closedUs } = write!.commit;
    expect(commitLatencyBreakdown(write!).reduce((sum, [, us]) => sum + us, 0)).toBe(
      durableUs! - closedUs,
    );
  });

  it('lists the events of an expanded pill on a card inside the viewport', () => {
    const wide = { collapseIdle: false, pxPerMs: 3 };
    const recovered = [
      interventionAt(20, { op: 'crash', target: 'W' }),
      interventionAt(40, { op: 'restore', target: 'W' }),
    ];
    const { diagram } = diagramAt(400, wide, recovered);
    const [pill] = diagram.pills;
    const { x, y, w, h } = pill!.box;
    const target = hitTargetAt(diagram, x + w / 2, y + h / 2)!;
    expect(target.name).toMatch(/in a row.*Click to expand\.$/);
    const { diagram: expanded } = diagramAt(
      400,
      { ...wide, expandedStreak: streakIdOfTarget(target) },
      recovered,
    );
    const rows = diagramItems(expanded).filter(({ id }) => id.startsWith('opened.row'));
    expect(rows.length).toBe(Math.min(9, pill!.streak.events.length));
    const card = diagramItems(expanded).find(({ id }) => id === 'opened.card')!;
    expect(card.kind === 'rect' && card.x + card.w).toBeLessThanOrEqual(DEFAULT_SIZE.widthPx);
    expect(card.kind === 'rect' && card.y + card.h).toBeLessThanOrEqual(DEFAULT_SIZE.heightPx);
  });

  it("includes the quorum's acks in the write's causal cone, but not the late acks", () => {
    const { write, cone } = diagramAt(3, { group: 'all' }).diagram.layout;
    expect(write?.roundTrips).toHaveLength(6);
    for (const { ack, role } of write!.roundTrips)
      expect(cone?.messages.has(ack!.order)).toBe(role !== 'late');
  });

  it('shows the causal cone of the selection only if the selection is visible', () => {
    const coneFor = (selected: SpacetimeDisplayOptions['selected']) =>
      diagramAt(2, { group: 2, selected }).diagram.layout.cone;
    expect(coneFor({ kind: 'segment', id: '2/c' })).not.toEqual(coneFor(null));
    expect(coneFor({ kind: 'record', id: '999999' })).toEqual(coneFor(null));
  });

  it('hit-tests and describes the message or lane under the pointer', () => {
    const { diagram } = diagramAt(61);
    const { layout } = diagram;
    const visible = layout.messages.find(({ message }) => message.kind === 'redo');
    const { x0, y0, x1, y1 } = messageLineOf(layout, visible!);
    const target = hitTargetAt(diagram, x1 - (x1 - x0) * 0.02, y1 - (y1 - y0) * 0.02);
    expect(target?.name).toMatch(/^Redo batch \(LSN \d+/);
    expect(target?.entity?.kind).toBe('record');
    expect(hitTargetAt(diagram, 20, layout.lanes.forActor('W')!.y)?.entity).toEqual({
      kind: 'instance',
      id: 'W',
    });
  });

  it('describes an ack by its batch, since the batch can be above the SCL of a segment with a gap', () => {
    const { messages } = diagramAt(61).diagram.layout.history;
    const ack = messages.find(({ kind }) => kind === 'ack')!;
    expect(describePayload({ ...ack, first: 1058, last: 1060, count: 3 })).toBe('LSN 1058–1060 ×3');
    expect(describePayload({ ...ack, first: 1040, last: 1040, count: 0 })).toBe('SCL 1040');
  });

  it('lists and describes the cursor stops of a lane in order', () => {
    const { diagram } = diagramAt(61, { pxPerMs: 20 });
    const stops = cursorStopsOnLane(diagram.layout, 'W');
    expect(stops.length).toBeGreaterThan(50);
    const ns = stops.map(({ n }) => n);
    expect(ns).toEqual(ns.toSorted((a, b) => a - b));
    expect(stops.every((stop) => describeCursorStop(diagram.layout, stop).endsWith('.'))).toBe(
      true,
    );
  });
});

describe('consecutive events of the same kind', () => {
  const lane = { id: 'x' } as SpacetimeDiagram['layout']['lanes']['all'][number];
  const other = { id: 'y' } as typeof lane;
  const event = (n: number) => ({
    event: { id: `${n}`, n, atUs: n, action: 'persist' } as ActorLocalEvent,
    lane,
  });

  it('form one streak unless the lane sends or receives a message between them', () => {
    const events = [1, 3, 5, 9].map(event);
    expect(
      groupEventStreaks({ events, messages: [] }).map((streak) => streak.events.length),
    ).toEqual([4]);
    const message = { sentN: 4, arrivedN: 8 } as SentMessage;
    const messages = [{ message, from: lane, to: other }];
    expect(groupEventStreaks({ events, messages }).map((streak) => streak.events.length)).toEqual([
      2, 2,
    ]);
  });
});

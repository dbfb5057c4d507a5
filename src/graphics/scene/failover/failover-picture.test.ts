import { sum } from 'd3-array';
import { describe, expect, it } from 'vitest';
import type { FailoverModel, FailoverRecordings } from '../../../analysis/failover/model.ts';
import { failoverModelAt } from '../../../analysis/failover/model-at.ts';
import {
  auroraRecordingOf,
  CRASH_US,
  END_US,
  mysqlRecordingOf,
  shortCrash,
} from '../../../analysis/failover/short-crash.testkit.ts';
import type { Scene } from '../drawing/display-list.ts';
import { encloses, rect } from '../drawing/geometry.ts';
import { Pen } from '../drawing/pen.ts';
import { drawPile, fitBricks } from '../drawing/pile.ts';
import { createQuestionViewport } from '../lesson-diagrams/question-viewport.ts';
import { questionViewportInWindow } from '../lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../measure.testkit.ts';
import { findIllegibleTexts, sceneItems, sceneTexts } from '../texts.testkit.ts';
import { sceneColors } from '../theme/scene-colors.ts';
import { createFailoverRenderer } from './failover-renderer.ts';
import { layOutFailover } from './layout.ts';

const recorded = auroraRecordingOf(shortCrash(1_000));
const [large, small] = [mysqlRecordingOf(shortCrash(1_000)), mysqlRecordingOf(shortCrash(64))];
if (!recorded.result || !large.result || !small.result) throw new Error('A failover is missing.');
const { restartedUs, openUs } = large.result;
const served = { timeUs: recorded.result.openUs + 500, page: 25, appliedRecords: 2 };
const servedByEachNode = recorded.samples[0].state.nodes.map(({ id: node }) => ({
  ...recorded,
  servedPages: [{ ...served, node }],
}));
const aurora = servedByEachNode[2] ?? recorded;
const REPLAY_US = (restartedUs + openUs) / 2;
const trials = [
  { logBytes: 256e6, isIdle: true, result: { ...small.result, replayedRecords: 0 } },
  { logBytes: 64e6, result: small.result },
  { logBytes: 256e6, result: null },
  { logBytes: 1e9, result: large.result },
] as const;

const modelAt = (timeUs: number, change: Partial<FailoverRecordings> = {}): FailoverModel =>
  failoverModelAt({ aurora, mysql: large, ...change }, timeUs);

const MOMENTS = {
  simulating: modelAt(0, { mysql: null }),
  idle: modelAt(0),
  load: modelAt(CRASH_US - 1),
  'full log': modelAt(CRASH_US - 1, { mysql: small }),
  noticing: modelAt(3e6),
  restarting: modelAt(12e6),
  recovery: modelAt(recorded.result.openUs - 1),
  replay: modelAt(REPLAY_US),
  open: modelAt(END_US),
  sizes: modelAt(END_US, { mysql: small, trials }),
};

const LAPTOP = questionViewportInWindow(1_536, 695);
const PHONE = questionViewportInWindow(393, 659);
const VIEWPORTS = [
  LAPTOP,
  PHONE,
  ...[
    [1_920, 911],
    [820, 1_180],
    [800, 450],
    [640, 360],
    [320, 568],
  ].map(([width = 0, height = 0]) => questionViewportInWindow(width, height)),
];
const DISPLAY = { theme: 'light', shownUs: 0, rateUs: 1e6, reducedMotion: false } as const;

const draw = (model: FailoverModel, viewport = LAPTOP) =>
  createFailoverRenderer(estimateTextWidth)(model, viewport, DISPLAY);
const textOf = (model: FailoverModel, viewport = LAPTOP): string =>
  sceneTexts(draw(model, viewport).scene).join('|').replace(/\s/g, ' ');
const find = (scene: Scene, id: string) => sceneItems(scene).find((item) => item.id === id);

/** Counts the dashes of a pile's rows. */
function countBricks(item: ReturnType<typeof find>): number {
  if (item?.kind !== 'lines') return 0;
  const { points, dash = [] } = item;
  const lengths = points.flatMap((x, k) => (k % 4 === 0 ? (points[k + 2] ?? x) - x : []));
  return sum(lengths, (px) => Math.ceil(px / sum(dash)));
}

describe.each(VIEWPORTS)('at $widthPx × $heightPx', (viewport) => {
  it('has no text that overlaps or is too small, and nothing outside the canvas', () => {
    const canvas = rect(0, 0, viewport.widthPx, viewport.heightPx);
    const reads = servedByEachNode.map(
      (each) => ['read', modelAt(END_US, { aurora: each })] as const,
    );
    for (const [moment, model] of [...Object.entries(MOMENTS), ...reads]) {
      const { scene } = draw(model, viewport);
      const misfits = sceneItems(scene).filter(
        (item) =>
          (item.kind === 'text' && item.size < 12) ||
          (item.kind === 'rect' && !encloses(canvas, item)),
      );
      expect([...findIllegibleTexts(scene), ...misfits], moment).toEqual([]);
    }
  });

  it('draws each pile with as many bricks as it has records, in one unit', () => {
    for (const model of [MOMENTS.load, MOMENTS['full log'], MOMENTS.restarting, MOMENTS.replay]) {
      const { scene } = draw(model, viewport);
      const { recordsPerBrick } = layOutFailover(model, viewport).grid;
      const piles = [
        ...(model.aurora?.state.nodes ?? []),
        { id: 'disk', pile: model.mysql?.state.pile },
      ];
      expect(piles.map(({ id }) => countBricks(find(scene, `${id}.bricks`)))).toEqual(
        piles.map(({ pile }) => Math.ceil((pile?.records ?? 0) / recordsPerBrick)),
      );
      expect(textOf(model, viewport)).toContain(`|${recordsPerBrick} redo record`);
    }
  });
});

it('fits a full pile into any box, and keeps its replayed part', () => {
  for (const box of [rect(0, 0, 400, 120), rect(10, 20, 60, 14)]) {
    const pen = new Pen(sceneColors('dark'), estimateTextWidth);
    const grid = fitBricks(box, 590);
    drawPile(pen, box, grid, { records: 200, replayed: 390, capacity: 590 });
    const [left = 0, replayed = 0] = pen.items.map(countBricks);
    expect([left, left + replayed]).toEqual(
      [200, 590].map((n) => Math.ceil(n / grid.recordsPerBrick)),
    );
  }
});

it('draws the bars of the sizes to scale, and only the tried ones', () => {
  const { scene } = draw(MOMENTS.sizes);
  const widthOf = (id: string): number => {
    const item = find(scene, id);
    return item?.kind === 'rect' ? item.w : Number.NaN;
  };
  expect(widthOf('row-2.commits') / widthOf('row-0.commits')).toBeCloseTo(
    (small.result?.commits ?? 0) / (recorded.result?.commits ?? 0),
  );
  // A full log of 10 GB takes 100 s to replay.
  expect(widthOf('row-4.recovery') / widthOf('row-5.recovery')).toBeCloseTo(
    (openUs - restartedUs) / 100e6,
    4,
  );
  expect(widthOf('row-3.recovery')).toBeNaN();
  expect(textOf(MOMENTS.sizes)).toMatch(
    /10 GB log\|[^|]*calculated, not simulated.*up to 100 s.*60–120 s/,
  );
});

it('shows nothing of the recordings before its time', () => {
  for (const model of [MOMENTS.idle, MOMENTS.load, MOMENTS.restarting])
    expect(textOf(model) + draw(model).description).not.toMatch(/open after|commits kept|page 25/);
  expect(textOf(MOMENTS.replay).match(/open after|commits kept/g)).toHaveLength(2);
});

it('says why each side waits, on a phone too', () => {
  expect(textOf(MOMENTS.noticing)).toMatch(/no replay.*must (be )?replay.*MB to replay/);
  for (const viewport of [LAPTOP, PHONE]) {
    expect(textOf(MOMENTS['full log'], viewport)).toMatch(/keeps filling up|often full/);
    expect(find(draw(MOMENTS['full log'], viewport).scene, 'mysql.waiting-0')).toBeDefined();
    expect(textOf(MOMENTS.restarting, viewport)).toMatch(/cache kept.*Multi-AZ/);
    expect(textOf(MOMENTS.noticing, viewport)).toContain('no replay');
    expect(textOf(MOMENTS.replay, viewport)).toMatch(/builds page 25.*MB left/);
    for (const model of [MOMENTS.replay, MOMENTS.sizes])
      expect(textOf(model, viewport).match(/our (setting|waits)/gi)).toHaveLength(1);
  }
});

it('reports a lost commit', () => {
  const mysql = { ...large, result: large.result && { ...large.result, lostCommits: 2 } };
  expect(draw(modelAt(END_US, { mysql })).description).toContain('2 commits lost');
});

it('repaints only the chart while both sides wait', () => {
  const render = createFailoverRenderer(estimateTextWidth);
  const viewport = createQuestionViewport(1_000, 600);
  render(modelAt(12e6), viewport, DISPLAY);
  const { dirty } = render(modelAt(13e6), viewport, DISPLAY);
  expect(dirty).toEqual({ ground: false, actors: false, front: true });
});

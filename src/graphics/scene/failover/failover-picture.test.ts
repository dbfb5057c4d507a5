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
import { createQuestionViewport } from '../lesson-diagrams/question-viewport.ts';
import { questionViewportInWindow } from '../lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../measure.testkit.ts';
import { findIllegibleTexts, sceneItems, sceneTexts } from '../texts.testkit.ts';
import { createFailoverRenderer } from './failover-renderer.ts';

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

const modelAt = (timeUs: number, change: Partial<FailoverRecordings> = {}): FailoverModel =>
  failoverModelAt({ aurora, mysql: large, ...change }, timeUs);

const MOMENTS = {
  simulating: failoverModelAt(null, 0),
  idle: modelAt(0),
  load: modelAt(CRASH_US - 1),
  'full log': modelAt(CRASH_US - 1, { mysql: small }),
  noticing: modelAt(3e6),
  restarting: modelAt(12e6),
  recovery: modelAt(recorded.result.openUs - 1),
  replay: modelAt(REPLAY_US),
  open: modelAt(END_US),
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

const countMarks = (scene: Scene, owner: string): number =>
  sceneItems(scene).filter(({ id }) => id.startsWith(`${owner}.redo-`)).length;

function widthOf(scene: Scene, id: string): number {
  const item = find(scene, id);
  return item?.kind === 'rect' ? item.w : Number.NaN;
}

function leftOf(scene: Scene, id: string): number {
  const item = find(scene, id);
  return item && 'points' in item ? (item.points[0] ?? Number.NaN) : Number.NaN;
}

describe.each(VIEWPORTS)('at $widthPx × $heightPx', (viewport) => {
  it('has no text that overlaps or is too small, and nothing outside the canvas', () => {
    const canvas = rect(0, 0, viewport.widthPx, viewport.heightPx);
    const reads = servedByEachNode.map(
      (each) => ['read', modelAt(REPLAY_US, { aurora: each })] as const,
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

  it('draws each backlog after its page, with a mark for each 10 MB', () => {
    for (const model of [MOMENTS.load, MOMENTS['full log'], MOMENTS.restarting, MOMENTS.replay]) {
      const { scene } = draw(model, viewport);
      const piles = [
        ...(model.aurora?.state.nodes ?? []),
        { id: 'disk', pile: model.mysql?.state.pile },
      ];
      expect(piles.map(({ id }) => countMarks(scene, id))).toEqual(
        piles.map(({ pile }) => Math.ceil(((pile?.records ?? 0) * large.recordBytes) / 10e6)),
      );
    }
    const { scene } = draw(MOMENTS.load, viewport);
    for (const id of ['A1', 'disk'])
      expect(leftOf(scene, `${id}.page`)).toBeLessThan(leftOf(scene, `${id}.redo-0`));
    expect(textOf(MOMENTS.load, viewport).replaceAll('|', ' ')).toMatch(
      /stands for 10 MB of redo.*minutes of load/,
    );
  });

  it('gives AWS’s times once, counts the replay, and has no milliseconds', () => {
    for (const model of [MOMENTS.recovery, MOMENTS.replay, MOMENTS.open]) {
      const text = textOf(model, viewport).replaceAll('|', ' ');
      expect(text.match(/AWS reports under 60 s.*?60 to 120 s/g)).toHaveLength(1);
      expect(text + draw(model, viewport).description).not.toMatch(/\d\sms\b/);
    }
    const clock = (us: number) => `|${((us - restartedUs) / 1e6).toFixed(1)} s`;
    expect(textOf(MOMENTS.replay, viewport)).toContain(clock(REPLAY_US));
    expect(textOf(MOMENTS.open, viewport)).toContain(clock(openUs));
  });
});

it('draws the waits and the replay to one scale', () => {
  const { scene } = draw(MOMENTS.open);
  expect(widthOf(scene, 'MySQL.recovery') / widthOf(scene, 'MySQL.waits')).toBeCloseTo(
    (openUs - restartedUs) / (restartedUs - CRASH_US),
  );
});

it('shows nothing of the recordings before its time', () => {
  for (const model of [MOMENTS.idle, MOMENTS.load, MOMENTS.restarting])
    expect(textOf(model) + draw(model).description).not.toMatch(/\bopen\b|commit lost|page 25/);
  expect(textOf(MOMENTS.replay).match(/no commit lost/g)).toHaveLength(1);
});

it('says why each side waits, on a phone too', () => {
  expect(textOf(MOMENTS.replay)).toMatch(/nothing to replay.*generally under 10 s/);
  for (const viewport of [LAPTOP, PHONE]) {
    expect(textOf(MOMENTS.restarting, viewport)).toMatch(
      /when asked.*cache kept.*Multi-AZ.*set equal/,
    );
    expect(textOf(MOMENTS.replay, viewport)).toMatch(
      /(nothing to|no) replay.*builds page 25.*MB left/,
    );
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

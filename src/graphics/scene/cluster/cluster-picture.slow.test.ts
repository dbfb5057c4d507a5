import { describe, expect, it } from 'vitest';
import { deriveClusterModel } from '../../../analysis/cluster/cluster-model.ts';
import { RunSource } from '../../../analysis/cluster/run-source.testkit.ts';
import { changedItems } from '../../render/damage.ts';
import { center, contains, encloses, insetRect, overlapArea } from '../drawing/geometry.ts';
import { estimateTextWidth } from '../measure.testkit.ts';
import { sceneItems, sceneTexts } from '../texts.testkit.ts';
import { createClusterRenderer } from './cluster-picture.ts';
import { describeCluster } from './description.ts';
import { clusterViewportIn } from './viewport.ts';

const DESKTOP = clusterViewportIn({ widthPx: 1_440, heightPx: 620 });
const PHONE = clusterViewportIn({ widthPx: 390, heightPx: 540 });
const PAUSED = { theme: 'light', rateUs: 500, reducedMotion: false } as const;

const afterWrites = (count: number) =>
  RunSource.fromStart('six-copies').until(...Array(count).fill('commit-returned'));

function draw(
  run: RunSource,
  viewport = DESKTOP,
  options = {},
  display = {},
  render = createClusterRenderer(estimateTextWidth),
) {
  const source = run.source();
  return render(deriveClusterModel(source, options), viewport, {
    ...PAUSED,
    shownUs: source.view.timeUs,
    ...display,
  });
}

describe.each([
  ['a desktop', DESKTOP],
  ['a phone', PHONE],
])('on %s', (_, viewport) => {
  const picture = draw(afterWrites(2), viewport);

  it('each wire joins the writer to one node, and passes through nothing', () => {
    const { scene, boxes } = picture;
    for (const id of ['A1', 'A2', 'B1', 'B2', 'C1', 'C2']) {
      const wire = sceneItems(scene).find((item) => item.of === `wire:W-${id}`);
      const points = (wire?.kind === 'poly' ? wire.points : []).flatMap((x, k, all) =>
        k % 2 ? [] : { x, y: all[k + 1]! },
      );
      expect(contains(insetRect(boxes['W']!, -1), points[0]!)).toBe(true);
      expect(contains(insetRect(boxes[id]!, -1), points.at(-1)!)).toBe(true);
      for (const other of ['group', 'R1', 'A1', 'B1', 'C2'])
        expect(points.filter((point) => contains(insetRect(boxes[other]!, 1), point))).toEqual([]);
    }
  });

  it('the count is in the writer, and every machine is in its zone', () => {
    const { boxes } = picture;
    expect(contains(boxes['W']!, center(boxes['group']!))).toBe(true);
    for (const [id, az] of Object.entries({ W: 'A', R1: 'B', A2: 'A', B1: 'B', C2: 'C' }))
      expect(encloses(boxes[`zone:${az}`]!, boxes[id]!)).toBe(true);
  });

  it('a record has the same column in every row', () => {
    const marks = sceneItems(picture.scene).filter(({ id }) => id.endsWith('record-1003'));
    const xs = marks.map((item) => (item.kind === 'rect' ? Math.round(center(item).x) : null));
    expect(xs).toEqual(Array(6).fill(xs[0]));
  });

  it('a node’s whole box kills it, apart from a small button that opens it', () => {
    const [kill, open] = ['B1', 'open:B1'].map(
      (id) => picture.hitTargets.find((each) => each.id === id)!,
    );
    expect(kill).toMatchObject(picture.boxes['B1']!);
    expect(overlapArea(kill!, open!) / (kill!.w * kill!.h)).toBeLessThan(0.15);
    expect(open!.w).toBeGreaterThanOrEqual(32);
    expect(open!.h).toBeGreaterThanOrEqual(44);
  });

  it.each(['W', 'B1'])('the hover outline of an opened %s ends with its header', (id) => {
    const { hitTargets, layout } = draw(afterWrites(2), viewport, { opened: { id } });
    const { h, outlinedShare = 1 } = hitTargets.find((each) => each.id === id)!;
    const { name } = layout.instances.get(id) ?? layout.nodes.get(id)!;
    expect(h * outlinedShare).toBeCloseTo(name.h);
  });

  it('an opened node grows in place, and the rows keep their order', () => {
    const { boxes } = draw(afterWrites(2), viewport, { opened: { id: 'B1' } });
    const tops = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'].map((id) => boxes[id]!.y);
    expect(tops).toEqual(tops.toSorted((a, b) => a - b));
    expect(boxes['B1']!.h).toBeGreaterThan(3 * picture.boxes['B1']!.h);
  });
});

it('draws the same frame with and without its cache, through a kill and a failover', () => {
  const [run, render] = [afterWrites(4), createClusterRenderer(estimateTextWidth)];
  const expectSameFrames = (count: number): void => {
    for (let k = 0; k < count && run.step(); k++)
      expect(draw(run, DESKTOP, {}, {}, render).scene).toEqual(draw(run).scene);
  };
  expectSameFrames(40);
  run.kill('B1', 'W');
  expectSameFrames(20);
  run.until('recovery-answered');
  expectSameFrames(40);
});

it('repaints only the count, one wire and its node’s note when an ack arrives', () => {
  const [run, render] = [
    afterWrites(4).until('batch-sent'),
    createClusterRenderer(estimateTextWidth),
  ];
  let before = draw(run, DESKTOP, {}, {}, render);
  while (!run.step()?.notes.some(({ type }) => type === 'acked'))
    before = draw(run, DESKTOP, {}, {}, render);
  const after = draw(run, DESKTOP, {}, {}, render);
  const owners = changedItems(before.scene.actors, after.scene.actors).map(({ of }) => of);
  expect(after.dirty.ground).toBe(false);
  expect(owners.filter((owner) => !/^(seat|wire)/.test(owner ?? ''))).toEqual(['A2']);
  expect(new Set(owners.filter((owner) => owner?.startsWith('wire'))).size).toBe(1);
});

it('slides the durable line while playing, and shows where it ends while paused', () => {
  const run = afterWrites(2);
  const lineX = (display: object): number => {
    const line = sceneItems(draw(run, DESKTOP, {}, display).scene).find(
      ({ id }) => id === 'marker:vdl.line',
    );
    return line?.kind === 'lines' ? line.points[0]! : Number.NaN;
  };
  expect(lineX({ isPlaying: true })).toBeLessThan(lineX({}));
  expect(lineX({ isPlaying: true, reducedMotion: true })).toBe(lineX({}));
});

it('labels both the VDL and the VCL when they are close together', () => {
  for (const viewport of [DESKTOP, PHONE]) {
    const texts = sceneTexts(draw(RunSource.preset('complete-not-durable'), viewport).scene).join();
    expect(texts).toMatch(/VDL 1000.*VCL 1007/);
  }
});

it('describes every set of a compound read quorum', () => {
  const model = deriveClusterModel(RunSource.preset('full-and-tail').source(), {
    follows: 'recovery',
  });
  expect(describeCluster(model)).toMatch(/Recovery has \d of 3 any and \d of 1 full replies/);
});

it('enlarges everything while presenting', () => {
  const size = { widthPx: 1_280, heightPx: 530 };
  const smallestText = (isPresenting: boolean): number =>
    Math.min(
      ...sceneItems(draw(afterWrites(2), clusterViewportIn({ ...size, isPresenting })).scene).map(
        (item) => (item.kind === 'text' ? item.size : Infinity),
      ),
    );
  expect(smallestText(true)).toBeGreaterThan(smallestText(false));
});

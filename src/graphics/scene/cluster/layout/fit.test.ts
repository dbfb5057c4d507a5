import { describe, expect, it } from 'vitest';
import { deriveClusterModel } from '../../../../analysis/cluster/cluster-model.ts';
import type { ClusterOptions } from '../../../../analysis/cluster/options.ts';
import { RunSource } from '../../../../analysis/cluster/run-source.testkit.ts';
import { createHomeRun, HOME_START_POSITION } from '../../../../scenario/home-run.ts';
import { overlaps } from '../../drawing/geometry.ts';
import { estimateTextWidth } from '../../measure.testkit.ts';
import { findIllegibleTexts, sceneTexts, textBounds } from '../../texts.testkit.ts';
import { createClusterRenderer } from '../cluster-picture.ts';
import { clusterViewportIn } from '../viewport.ts';

const NODES = ['A1', 'A2', 'B1', 'B2', 'C1', 'C2'];
const home = () => new RunSource(createHomeRun()).to(HOME_START_POSITION.timeUs);
const twelveNodes = () => RunSource.fromStart('busy').to(1_841);

function draw(run: RunSource, widthPx: number, heightPx: number, options: ClusterOptions = {}) {
  const source = run.source();
  const picture = createClusterRenderer(estimateTextWidth)(
    deriveClusterModel(source, options),
    clusterViewportIn({ widthPx, heightPx }),
    { theme: 'light', rateUs: 500, reducedMotion: false, shownUs: source.view.timeUs },
  );
  return { ...picture, texts: sceneTexts(picture.scene) };
}

describe.each(['W', 'R1', 'A1', 'B2'])('with %s opened', (id) => {
  it.each([358, 640, 844])('a picture of %i × 184 shows its inside', (widthPx) => {
    const { scene, texts } = draw(home(), widthPx, 184, { opened: { id } });
    expect(texts.join()).toContain('nodes hidden');
    expect(scene.actors.map((item) => item.id)).toContain('inside.memory');
    if (NODES.includes(id))
      expect(scene.actors.map((item) => item.id)).toContain('inside.stored-row-value');
    expect(findIllegibleTexts(scene)).toEqual([]);
  });

  it.each([
    [1_280, 290],
    [960, 290],
    [700, 330],
    [390, 330],
  ])('a picture of %i × %i also names all six nodes', (widthPx, heightPx) => {
    const { scene, texts } = draw(home(), widthPx, heightPx, { opened: { id } });
    expect(texts).toEqual(expect.arrayContaining(NODES));
    expect(scene.actors.map((item) => item.id)).toContain('inside.memory');
    expect(findIllegibleTexts(scene)).toEqual([]);
  });
});

it('keeps the followed group and a failed node where twelve rows would have no names', () => {
  const run = twelveNodes();
  const hosts = run.source().group.segments.map(({ host }) => host);
  const other = ['A1', 'A2', 'A3'].find((id) => !hosts.includes(id))!;
  expect(draw(run.kill(other), 358, 210).texts).toEqual(
    expect.arrayContaining([...hosts, other, '5 nodes hidden']),
  );
  expect(draw(run, 700, 312).layout.nodes.size).toBe(12);
});

it.each([
  [1_440, 620],
  [390, 540],
])('a promotion moves no card at %i × %i', (widthPx, heightPx) => {
  const run = home();
  const before = draw(run, widthPx, heightPx);
  const after = draw(run.kill('W').until('volume-opened'), widthPx, heightPx);
  expect(after.layout.writerId).toBe('R1');
  for (const id of ['W', 'R1', ...NODES]) expect(after.boxes[id], id).toEqual(before.boxes[id]);
});

it('a page that leaves an opened node on a phone stays clear of its header', () => {
  const run = home().until('page-answered');
  const covers = Array.from({ length: 12 }, () => {
    const options = { opened: { id: 'B1' }, follows: 'read' } as const;
    const { scene, boxes } = draw(run.after(8), 390, 540, options);
    const texts = scene.front.filter((item) => item.kind === 'text');
    return texts.map((text) => overlaps(textBounds(text), boxes['B1']!));
  });
  expect(new Set(covers.flat())).toEqual(new Set([false]));
});

it('spells out “protection group”, and names none if the volume has only one', () => {
  const run = RunSource.preset('fallen-behind').after(3_300);
  expect(draw(run, 1_280, 470).texts).toContainEqual(
    expect.stringMatching(/^protection group \d$/),
  );
  expect(draw(run, 390, 540).texts).toContainEqual(expect.stringMatching(/^group \d$/));
  expect(draw(home(), 1_440, 620, { opened: { id: 'B1' } }).texts.join()).not.toMatch(/PG|group/);
});

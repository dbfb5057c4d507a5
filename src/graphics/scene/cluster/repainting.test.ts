import { expect, it } from 'vitest';
import { deriveClusterModel } from '../../../analysis/cluster/cluster-model.ts';
import type { ClusterModel } from '../../../analysis/cluster/model.ts';
import { RunSource } from '../../../analysis/cluster/run-source.testkit.ts';
import { estimateTextWidth } from '../measure.testkit.ts';
import { findThemeMismatches } from '../scene-snapshot.testkit.ts';
import { sceneItems, VIEWPORT_SIZES } from '../texts.testkit.ts';
import { createClusterRenderer } from './cluster-picture.ts';
import { clusterViewportIn } from './viewport.ts';

const VIEWPORT = clusterViewportIn(VIEWPORT_SIZES[0]);
const DISPLAY = { theme: 'dark', shownUs: 0, rateUs: 500, reducedMotion: false } as const;

const modelOf = (run: RunSource) =>
  deriveClusterModel(run.source(0), { show: ['axis', 'segments'] });

function createRenderer() {
  const render = createClusterRenderer(estimateTextWidth);
  return (model: ClusterModel, shownUs = 0) => render(model, VIEWPORT, { ...DISPLAY, shownUs });
}

it('repaints no static layer between events, or after one that changed nothing visible', () => {
  const [run, render] = [RunSource.preset('quiet'), createRenderer()];
  const model = modelOf(run);
  render(model);
  expect(render(model, 10).dirty).toMatchObject({ ground: false, actors: false });
  expect(render(modelOf(run)).dirty).toMatchObject({ ground: false, actors: false });
});

it('replaces only the items of the node that changed', () => {
  const [run, render] = [RunSource.preset('quiet'), createRenderer()];
  const before = new Set(render(modelOf(run)).scene.actors);
  const { actors } = render(modelOf(run.act({ op: 'slow', target: 'B1', on: true }))).scene;
  expect(new Set(actors.flatMap((item) => (before.has(item) ? [] : item.of)))).toEqual(
    new Set(['B1']),
  );
});

const run = RunSource.preset('quiet');
const MODELS = [
  modelOf(run),
  modelOf(run.act({ op: 'write', count: 3 }).until('acked')),
  modelOf(run.kill('A1').until('commit-returned')),
  modelOf(run.act({ op: 'crash-zone', az: 'C' })),
  modelOf(run.act({ op: 'restore-zone', az: 'C' }).kill('W').until('recovery-points')),
];

it('never reuses stale items, in any order of models', () => {
  const render = createRenderer();
  for (const model of MODELS.flatMap((first) => MODELS.flatMap((second) => [first, second])))
    expect(render(model).scene).toEqual(createRenderer()(model).scene);
});

it('draws only finite numbers', () => {
  for (const model of MODELS) {
    const values = sceneItems(createRenderer()(model).scene).flatMap(Object.values).flat();
    expect(values.filter((value) => typeof value === 'number' && !Number.isFinite(value))).toEqual(
      [],
    );
  }
});

it('differs between the themes only by color', () => {
  for (const model of MODELS) {
    const sceneIn = (theme: 'dark' | 'light') =>
      createClusterRenderer(estimateTextWidth)(model, VIEWPORT, { ...DISPLAY, theme }).scene;
    expect(findThemeMismatches(sceneIn('dark'), sceneIn('light'))).toEqual([]);
  }
});

it.each([1, 30, 60, 90])('draws no negative radius in a picture that is %i px high', (heightPx) => {
  const viewport = clusterViewportIn({ widthPx: 320, heightPx });
  for (const model of MODELS) {
    const items = sceneItems(
      createClusterRenderer(estimateTextWidth)(model, viewport, DISPLAY).scene,
    );
    expect(items.filter((item) => 'r' in item && (item.r ?? 0) < 0)).toEqual([]);
  }
});

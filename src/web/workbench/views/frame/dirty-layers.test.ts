import { expect, it } from 'vitest';
import { rect } from '../../../../graphics/scene/drawing/geometry.ts';
import { createSceneLayers } from '../../../../graphics/scene/drawing/layers.ts';
import { testViewport } from '../../../../graphics/scene/texts.testkit.ts';
import { findDirtyLayers } from './dirty-layers.ts';

function sceneOf({ groundX = 0, actorsX = 0, frontX = 0 }) {
  const { ground, actors, front, scene } = createSceneLayers(testViewport());
  ground.rect('band', 'band', rect(groundX, 0, 9, 9), 0, { fill: 'red' });
  actors.lines('line', 'mark', [0, 0, actorsX, 9], { stroke: 'red', dash: [2, 5] });
  front.text('name', 'A1', frontX, 9, { face: 'name', fill: 'red' });
  return scene;
}

const BASE_SCENE = sceneOf({});

it('marks no layer dirty when a rebuilt scene is identical', () => {
  expect(findDirtyLayers(BASE_SCENE, sceneOf({}))).toEqual({
    ground: false,
    actors: false,
    front: false,
  });
});

it('detects a single changed number in any layer', () => {
  expect(findDirtyLayers(BASE_SCENE, sceneOf({ groundX: 1 })).ground).toBe(true);
  expect(findDirtyLayers(BASE_SCENE, sceneOf({ actorsX: 1 })).actors).toBe(true);
  expect(findDirtyLayers(BASE_SCENE, sceneOf({ frontX: 1 }))).toMatchObject({
    actors: false,
    front: true,
  });
});

it('repaints the front layer of a scrolling scene only when it changes', () => {
  const scrollArea = rect(50, 0, 100, 100);
  const isFrontDirty = (offsets: Parameters<typeof sceneOf>[0]) =>
    findDirtyLayers(BASE_SCENE, { ...sceneOf(offsets), scrollArea }).front;
  expect([isFrontDirty({ actorsX: 1 }), isFrontDirty({ actorsX: 1, frontX: 1 })]).toEqual([
    false,
    true,
  ]);
});

it('repaints nothing while a scrolling scene stands still', () => {
  const scene = { ...sceneOf({}), scrollArea: rect(50, 0, 100, 100) };
  expect(findDirtyLayers(BASE_SCENE, scene)).toEqual({
    ground: false,
    actors: false,
    front: false,
  });
});

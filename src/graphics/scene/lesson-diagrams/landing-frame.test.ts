import { expect, it } from 'vitest';
import { hexagonPath } from '../drawing/hexagon.ts';
import { landingDiagramFrame } from './landing-frame.ts';
import { hexagonRect } from './segments.ts';

it("reads the protection group's radius from the path data of its outline", () => {
  const at = { x: 640, y: 300 };
  const { boxes } = landingDiagramFrame([
    { kind: 'path', id: 'outline', role: 'seal', d: hexagonPath(112.5), scale: 1, ...at },
  ]);
  expect(boxes['group']).toEqual(hexagonRect({ ...at, r: 112.5 }));
});

import { expect, it } from 'vitest';
import { placeCard } from './card-placement.ts';

const row = (top: number, left = 400) => ({ left, right: left + 100, top, bottom: top + 20 });

it.each([
  ['below the term', [], 326, 100],
  ['below the term, beside a control', [row(350, 0)], 326, 100],
  ['above the term if a control is below', [row(350)], 194, 100],
  ['past the nearer control if there is one on each side', [row(330), row(200)], 356, 100],
  ['in the tallest space if it fits nowhere', [row(90), row(200), row(400)], 116, 78],
  ['in the window if a control is outside it', [row(-200), row(900)], 326, 100],
])('places a card %s', (_, controls, top, height) => {
  const placement = placeCard({ width: 300, height: 100 }, row(300), controls, {
    x: 8,
    y: 8,
    w: 884,
    h: 484,
  });
  expect(placement).toEqual({ left: 300, top, height });
});

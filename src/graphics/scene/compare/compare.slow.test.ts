import { describe, expect, it } from 'vitest';
import { momentAt } from '../../../analysis/compare/both-systems.testkit.ts';
import {
  type ComparisonMoment,
  findStoppedSystems,
} from '../../../analysis/compare/comparison-moment.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { millis } from '../../../sim/engine/time.ts';
import type { PictureSize } from '../drawing/picture.ts';
import { serializeScene } from '../scene-snapshot.testkit.ts';
import {
  findIllegibleTexts,
  sceneItems,
  sceneTexts,
  testViewport,
  VIEWPORT_SIZES,
} from '../texts.testkit.ts';
import { buildComparisonPicture } from './picture.ts';

const pictureOf = (moment: ComparisonMoment, size?: PictureSize) =>
  buildComparisonPicture(moment, null, testViewport(size));

describe('the comparison picture', () => {
  it('has hit targets for 6 round trips above the time axis and 12 hops below it', () => {
    const { hitTargets, description } = pictureOf(momentAt(300).moment);
    const hops = hitTargets.filter(({ name }) => /^MySQL, (?!waiting)/.test(name));
    const trips = hitTargets.filter(({ name }) => name.startsWith('Aurora'));
    expect([trips.length, hops.length]).toEqual([6, 12]);
    for (const { y, h } of trips) expect(y + h).toBeLessThanOrEqual(hops[0]!.y + 0.01);
    expect(description).toBe('One round trip versus 6 sequential hops, plus 6 for MySQL’s binlog.');
  });

  it('draws both systems on the same time scale', () => {
    const { moment } = momentAt(300);
    const { hitTargets } = pictureOf(moment);
    const bars = [...moment.transaction!.mysql!.steps, ...moment.transaction!.aurora.steps];
    const [first, ...others] = hitTargets.map(({ id, x }) => ({
      x,
      us: bars.find((bar) => bar.id === id)!.fromUs,
    }));
    const scales = others
      .filter(({ us }) => us !== first!.us)
      .map(({ x, us }) => (x - first!.x) / (us - first!.us));
    expect(scales.length).toBeGreaterThan(10);
    for (const scale of scales) expect(scale).toBeCloseTo(scales[0]!, 6);
  });

  it.each(VIEWPORT_SIZES)('is legible at $widthPx × $heightPx', (size) => {
    for (const ms of [37, 100.5, 300])
      expect(findIllegibleTexts(pictureOf(momentAt(ms).moment, size).scene)).toEqual([]);
  });

  it('matches the snapshot', () => {
    expect(serializeScene(pictureOf(momentAt(100.5).moment).scene)).toMatchSnapshot();
  });

  it('has unique item IDs', () => {
    const ids = sceneItems(pictureOf(momentAt(300).moment).scene).map(({ id }) => id);
    expect(ids.filter((id, i) => ids.indexOf(id) !== i)).toEqual([]);
  });

  it.each<Act>([
    { op: 'crash-zone', az: 'B' },
    { op: 'crash-zone', az: 'C' },
    { op: 'crash', target: 'B1' },
    { op: 'crash', target: 'W' },
    { op: 'slow', target: 'B1', on: true },
    {
      op: 'partition',
      from: ['A1', 'A2', 'A3', 'A4', 'B1', 'B2', 'B3', 'B4'],
      to: ['W'],
      on: true,
    },
  ])('reports a system as stopped exactly when its commits stop: %o', (act) => {
    const { moment } = momentAt(140, [[100, act]]);
    const { both } = momentAt(220, [[100, act]]);
    expect(moment.stopped).toEqual({
      aurora: both.aurora.all.at(-1)!.returned.timeUs < millis(140),
      mysql: both.mysql.all.at(-1)!.returnedUs < millis(140),
    });
    const { description, scene } = pictureOf(moment);
    expect(description.includes('stopped')).toBe(sceneTexts(scene).includes('stopped'));
  });

  it('does not judge MySQL until its simulation has caught up', () => {
    const { moment } = momentAt(140, [[100, { op: 'crash', target: 'W' }]]);
    expect(pictureOf({ ...moment, stopped: findStoppedSystems(true, null) }).description).toBe(
      'Writes have stopped on Aurora. MySQL is still being simulated.',
    );
  });

  it('is dimmed while the MySQL simulation is catching up', () => {
    const { scene } = pictureOf({ ...momentAt(100.5).moment, isBehind: true });
    expect(Math.max(...scene.actors.map(({ alpha = 1 }) => alpha))).toBe(0.5);
  });
});

import { expect, it } from 'vitest';
import { deriveClusterModel } from '../../../../analysis/cluster/cluster-model.ts';
import { RunSource } from '../../../../analysis/cluster/run-source.testkit.ts';
import type { PartId } from '../../../../text/subject.ts';
import type { RectItem } from '../../drawing/display-list.ts';
import { center } from '../../drawing/geometry.ts';
import { hitTargetAt } from '../../drawing/picture.ts';
import { estimateTextWidth } from '../../measure.testkit.ts';
import { contrastRatio } from '../../theme/color.testkit.ts';
import { composeTheme, PALETTE_NAMES } from '../../theme/palettes.ts';
import { sceneColors } from '../../theme/scene-colors.ts';
import { createClusterRenderer } from '../cluster-picture.ts';
import { clusterViewportIn } from '../viewport.ts';
import { quiet } from './palette.ts';

const source = RunSource.preset('quiet').act({ op: 'write', count: 1 }).until('acked').source();
const node = source.write!.groups.flatMap(({ id }) => source.view.groups[id]!.segments)[0]!.host;
const VIEWPORT = clusterViewportIn({ widthPx: 1_160, heightPx: 635 });
const DISPLAY = {
  theme: 'light',
  shownUs: source.view.timeUs,
  rateUs: 500,
  reducedMotion: true,
} as const;

const modelOf = (part?: PartId) =>
  deriveClusterModel(source, {
    follows: 'write',
    subject: part && { parts: [part], label: 'look here' },
  });
const draw = (part?: PartId) =>
  createClusterRenderer(estimateTextWidth)(modelOf(part), VIEWPORT, DISPLAY);

it.each<PartId>([
  'machine:W',
  'power:C',
  'page:W',
  'nodes',
  'pages',
  'logs',
  'records',
  'wires',
  'client',
  'count',
  'zone:B',
  'segment:1/a',
  'messages:ack',
])('labels %s, and leaves every button in place', (part) => {
  const { subject, description, hitTargets } = draw(part);
  expect(subject?.label).toBeTruthy();
  expect(description).toContain('look here.');
  expect(hitTargets).toEqual(draw().hitTargets);
});

it('gives the strong color only to the subject', () => {
  const { redo } = sceneColors('light');
  const owners = (part?: PartId) =>
    new Set(
      draw(part).scene.actors.flatMap((item) =>
        'fill' in item && item.fill === redo ? item.of : [],
      ),
    );
  expect(owners().size).toBeGreaterThan(1);
  expect([...owners('page:W')]).toEqual(['W']);
  // No machine is open, so nothing could stand out.
  expect(owners('inside:cache')).toEqual(owners());
});

it.each(PALETTE_NAMES)('keeps text readable on every quiet fill of %s', (name) => {
  for (const scheme of ['light', 'dark'] as const) {
    const colors = sceneColors(composeTheme(scheme, name));
    for (const key of ['redo', 'ack', 'pageStroke', 'gossip', 'fail', 'zone'] as const) {
      const mark = {
        kind: 'rect',
        id: key,
        role: 'pip',
        ...VIEWPORT.area,
        fill: colors[key],
      } as const;
      const { fill } = quiet(mark, colors) as RectItem;
      expect
        .soft(contrastRatio(colors.muted, fill!), `${scheme} ${key}`)
        .toBeGreaterThanOrEqual(4.5);
    }
  }
});

it('neither places the label again nor repaints the machines while only messages move', () => {
  const render = createClusterRenderer(estimateTextWidth);
  const playing = { ...DISPLAY, isPlaying: true };
  const first = render(modelOf('records'), VIEWPORT, playing);
  const next = render(modelOf('records'), VIEWPORT, { ...playing, shownUs: DISPLAY.shownUs + 5 });
  expect(next.subject?.label).toBe(first.subject?.label);
  expect(next.dirty.actors).toBe(false);
  expect(render(modelOf(), VIEWPORT, playing).dirty.actors).toBe(true);
});

it.each<[PartId, RegExp, RegExp]>([
  ['count', /acknowledged/, /^Kill the writer/],
  [`record:${node}`, /redo record.*not yet/, /^Kill/],
  [`page:${node}`, /page.*on disk/, /^Kill/],
  ['page:W', /page.*in memory/, /^Kill the writer/],
])('explains %s under the pointer, and keeps its click', (part, text, button) => {
  const at = center(draw(part).subject!.parts.get(part)![0]!);
  const picture = draw();
  expect(picture.explainAt?.(at)?.text).toMatch(text);
  expect(hitTargetAt(picture, at.x, at.y)?.name).toMatch(button);
  expect(picture.explainAt?.({ x: 0, y: 0 })).toBeNull();
});

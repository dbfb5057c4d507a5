import { expect, it } from 'vitest';
import { deriveClusterModel } from '../../../../analysis/cluster/cluster-model.ts';
import type { Opened } from '../../../../analysis/cluster/options.ts';
import { RunSource } from '../../../../analysis/cluster/run-source.testkit.ts';
import { PRESETS } from '../../../../scenario/presets.ts';
import { encloses, rect } from '../../drawing/geometry.ts';
import { estimateTextWidth } from '../../measure.testkit.ts';
import { findIllegibleTexts } from '../../texts.testkit.ts';
import { createClusterRenderer } from '../cluster-picture.ts';

const SIZES = [
  [1_440, 620],
  [1_280, 400],
  [856, 390],
  [390, 540],
  [360, 400],
  [400, 260],
] as const;
const DISPLAY = {
  theme: 'light',
  shownUs: 0,
  rateUs: 500,
  isPlaying: false,
  reducedMotion: false,
} as const;

it.each(PRESETS.map((preset) => [preset.id, preset] as const))(
  'keeps the inside of each kind of machine legible and within its card in "%s"',
  (_, scenario) => {
    const source = new RunSource({ scenario, seed: 1, interventions: [] }).to(30_000).source();
    const { view, group } = source;
    const id = group.segments.at(-1)?.host ?? '';
    const machines: Opened[] = [
      { id },
      ...[group.firstPage, group.firstPage + 1, group.lastPage - 6].map((page) => ({ id, page })),
      ...view.instances.slice(0, 2).map((instance) => ({ id: instance.id })),
    ];
    for (const opened of machines)
      for (const [widthPx, heightPx] of SIZES) {
        const viewport = { widthPx, heightPx, area: rect(6, 2, widthPx - 12, heightPx - 4) };
        const model = deriveClusterModel(source, { opened });
        const { scene, boxes, description } = createClusterRenderer(estimateTextWidth)(
          model,
          viewport,
          DISPLAY,
        );
        const actors = scene.actors.filter(({ of }) => of === 'inside');
        const name = `${JSON.stringify(opened)} at ${widthPx} × ${heightPx}`;
        expect(findIllegibleTexts({ ...scene, ground: [], front: [], actors }), name).toEqual([]);
        const card = boxes[opened.id] ?? rect(0, 0, 0, 0);
        const outside = actors.filter((item) => item.kind === 'rect' && !encloses(card, item));
        expect(outside, name).toEqual([]);
        expect(
          actors.map((item) => item.id),
          name,
        ).toContain('inside.memory');
        expect(description).toContain(`Inside ${opened.id}`);
      }
  },
);

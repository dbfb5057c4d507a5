import { expect, it } from 'vitest';
import type { TextItem } from '../../graphics/scene/drawing/display-list.ts';
import { encloses } from '../../graphics/scene/drawing/geometry.ts';
import { createQuestionViewport } from '../../graphics/scene/lesson-diagrams/question-viewport.ts';
import { estimateTextWidth } from '../../graphics/scene/measure.testkit.ts';
import { findIllegibleTexts } from '../../graphics/scene/texts.testkit.ts';
import { createSegmentRenderer } from '../../lessons/questions/segment/segment-picture.ts';
import { PRESETS } from '../../scenario/presets.ts';
import { openTestQuestion } from './question-controller.testkit.ts';

const VIEWPORTS = [
  createQuestionViewport(1_440, 900),
  createQuestionViewport(1_280, 720),
  createQuestionViewport(390, 844),
  createQuestionViewport(360, 640),
];
const DISPLAY_OPTIONS = {
  theme: 'light',
  shownUs: 30_000,
  rateUs: 1_000,
  reducedMotion: false,
} as const;

it.each(PRESETS.map(({ id }) => id))(
  'renders a segment of "%s" and each of its pages',
  async (id) => {
    const { questions, player } = await openTestQuestion('own');
    const scenario = PRESETS.find((preset) => preset.id === id);
    if (!scenario) throw new Error(id);
    player.open({ scenario, seed: 1, interventions: [] }, { timeUs: 30_000, n: 0 });
    await player.settled();
    const moment = questions.moment();
    const group = moment.view.groups.at(-1);
    const segment = group?.segments.at(-1);
    if (!group || !segment) throw new Error('the volume has no protection group');
    const pages = Array.from(
      { length: group.lastPage - group.firstPage + 1 },
      (_, i) => group.firstPage + i,
    );
    for (const page of [null, ...pages])
      for (const viewport of VIEWPORTS) {
        const draw = createSegmentRenderer(estimateTextWidth, () => ({
          segment: segment.id,
          page,
        }));
        const { scene, boxes, description } = draw(moment, viewport, DISPLAY_OPTIONS);
        expect(findIllegibleTexts(scene)).toEqual([]);
        const texts = scene.actors.filter((item): item is TextItem => item.kind === 'text');
        expect(Math.min(...texts.map(({ size }) => size))).toBeGreaterThanOrEqual(13);
        const frame = boxes[segment.host];
        const pageBox = boxes[`page ${page ?? group.firstPage}`];
        if (segment.kind === 'full')
          expect(frame && pageBox && encloses(frame, pageBox)).toBe(true);
        expect(description).toContain(`on ${segment.host}`);
      }
  },
);

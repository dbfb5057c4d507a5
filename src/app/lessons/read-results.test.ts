import { expect, it } from 'vitest';
import { questionViewportInWindow } from '../../graphics/scene/lesson-diagrams/window.testkit.ts';
import { estimateTextWidth } from '../../graphics/scene/measure.testkit.ts';
import { sceneItems } from '../../graphics/scene/texts.testkit.ts';
import { openLesson } from './lesson.testkit.ts';

const VIEWPORTS = [questionViewportInWindow(1_280, 720), questionViewportInWindow(390, 844)];
const DISPLAY = { theme: 'light', shownUs: 0, rateUs: 1, reducedMotion: true } as const;

it.each([
  ['#q=page', '“hello”'],
  ['#ch=s07.rebuild', '“pot”'],
  ['#ch=s07.behind', '“jar”'],
  ['#ch=s08.at-once', 'no row'],
  ['#ch=s08.from-storage', '“pot”'],
])('%s ends with %s at the client, and does not start with it', async (link, result) => {
  const { app, press, caption } = await openLesson(link);
  const { questions, lessons } = app;
  const texts = (owner?: string) =>
    VIEWPORTS.map((viewport) => {
      const render = questions.question!.createRenderer(estimateTextWidth);
      return sceneItems(render(questions.moment(), viewport, DISPLAY).scene)
        .flatMap((item) => (item.kind === 'text' && (!owner || item.of === owner) ? item.text : []))
        .join(' ');
    });
  expect(texts().join()).not.toContain(result);
  for (let k = 0; k < 8 && !caption().isAnswered; k++) await press(() => lessons.next());
  expect(caption().isAnswered).toBe(true);
  for (const text of texts('clients')) expect(text).toContain(result);
});

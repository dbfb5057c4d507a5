import type { AppServices } from '../../../app/app.ts';
import { createProblemRenderer } from '../../../graphics/scene/log/problem-renderer.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { formatAnswer } from '../../../lessons/practice/problem.ts';
import { practiceContent } from '../../../web/practice/practice-content.ts';

const VIEWPORT = {
  widthPx: 1_440,
  heightPx: 440,
  measure: estimateTextWidth,
} as const;

/** Stands in for the practice screen, and adds its controls to `controls`. */
export function renderPractice(
  { director, practice, lessons }: AppServices,
  controls: Map<string, () => unknown>,
) {
  const attempt = practice.current()!;
  const { name, seed, step, problem } = attempt;
  const { headline, detail, isAsking } = practiceContent(attempt);
  for (const choice of isAsking ? problem.choices : [])
    controls.set(`Answer: ${choice}`, () => practice.answer(formatAnswer([choice])));
  controls.set(lessons.bar()!.mainLabel, () => director.move(1));
  controls.set('Try another', () => practice.tryAnother());
  if (step > 0) controls.set('Previous step', () => practice.step(-1));
  controls.set('Back to the contents', () => director.escape());
  const { model, time } = practice.frameOf(attempt);
  const picture = createProblemRenderer(VIEWPORT)(model, { ...time, theme: 'light' }).scene.actors;
  return { kind: 'practice', place: `${name} ${seed}`, headline, detail, picture } as const;
}

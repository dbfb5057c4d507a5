import { createSvg } from '../../graphics/host/dom.ts';
import { QUESTION_GLYPHS } from '../../lessons/questions/glyph-shapes.ts';
import type { QuestionName } from '../../lessons/questions/names.ts';
import styles from './glyphs.module.css';

/** Creates the SVG icon for a question. */
export function createQuestionGlyph(name: QuestionName): SVGSVGElement {
  const { left, parts } = QUESTION_GLYPHS[name];
  const glyph = createSvg('-40 -40 80 80', ...parts.map(([, path]) => path));
  glyph.classList.add(styles['glyph'] ?? '');
  // Expose the icon's empty left margin, so that CSS can align its edge with the text below it.
  glyph.style.setProperty('--aside', `${(100 * (40 + left)) / 80}%`);
  parts.forEach(([className, , transform], i) => {
    const path = glyph.children[i];
    path?.setAttribute('class', styles[className] ?? '');
    if (transform) path?.setAttribute('transform', transform);
  });
  return glyph;
}

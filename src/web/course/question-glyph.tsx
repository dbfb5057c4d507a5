import {
  QUESTION_GLYPHS,
  type QuestionIcon,
} from '../../graphics/scene/lesson-diagrams/question-glyphs.ts';
import './glyphs.css';

/** A question's icon. `--aside` is its empty left margin, for aligning it with the text below. */
export function QuestionGlyph({ name }: { readonly name: QuestionIcon }) {
  const { left, parts } = QUESTION_GLYPHS[name];
  return (
    <svg
      className="glyph"
      viewBox="-40 -40 80 80"
      aria-hidden="true"
      style={{ '--aside': `${(100 * (40 + left)) / 80}%` }}
    >
      {parts.map(([kind, path, transform]) => (
        <path key={kind + path + transform} className={kind} d={path} transform={transform} />
      ))}
    </svg>
  );
}

import type { MouseEvent } from 'react';
import { NARROW_WIDTH_PX } from '../../graphics/scene/lesson-diagrams/question-viewport.ts';
import { type QuestionName, questionFragment } from '../../lessons/questions/names.ts';
import { QUESTION_SUMMARIES } from '../../lessons/questions/question-text.ts';
import { useAppState, useCommand, usePage } from '../kit/hooks/page.ts';
import { useMediaQuery } from '../kit/hooks/use-media.ts';
import { hasBrowserModifier } from '../kit/modifiers.ts';
import { QrCode } from '../kit/qr-code.tsx';
import { TermText } from '../kit/term-text.tsx';
import { buttonClass } from '../screen/button-class.ts';
import { Icon } from '../screen/icon.tsx';
import { ScreenFrame, ScreenMain } from '../screen/screen-frame.tsx';
import { useScreenExport } from '../screen/use-screen-export.ts';
import styles from './answers-screen.module.css';
import { openAdjacent } from './navigation.ts';
import { QuestionBar } from './question-bar.tsx';
import { QuestionGlyph } from './question-glyph.tsx';
import questionStyles from './questions.module.css';
import { ReferenceLinks } from './reference-links.tsx';
import { usePresenterKeys } from './use-presenter-keys.ts';

const TITLE = 'How Amazon Aurora stores your data';
const ANSWERS = QUESTION_SUMMARIES.map(({ answer }) => answer);

/**
 * Lists all twelve answers. When printed, the questions are left of a fold line, so the sheet can be
 * used as a quiz.
 */
export function AnswersScreen() {
  const { questions } = usePage();
  const isPresenting = useAppState((state) => state.presenting);
  const isNarrow = useMediaQuery(`(width < ${NARROW_WIDTH_PX}px)`);
  usePresenterKeys({
    next: () => openAdjacent(questions, 'answers', 1),
    back: () => openAdjacent(questions, 'answers', -1),
  });
  useScreenExport(() => ({ says: TITLE }));
  // A plain click resumes the question where the user left it, which its URL would not.
  const resume = (event: MouseEvent, name: QuestionName): void => {
    if (hasBrowserModifier(event) || event.shiftKey) return;
    event.preventDefault();
    void questions.open(name);
  };
  const address = `${location.host}${location.pathname}#q=1`;
  return (
    <ScreenFrame
      className={`${questionStyles['page']} ${styles['answers']}`}
      data-projector={isPresenting || undefined}
      data-narrow={isNarrow || undefined}
      headerControl={<PrintButton />}
    >
      <ScreenMain>
        <div className={styles['head']}>
          <h2 id="headline">{TITLE}</h2>
          <p>
            Try it yourself<b>{address}</b>
          </p>
          <QrCode text={`${location.protocol}//${address}`} />
        </div>
        <ol>
          {QUESTION_SUMMARIES.map(({ name, question, answer }, i) => (
            <li key={name}>
              <QuestionGlyph name={name} />
              <a href={questionFragment(name)} onClick={(event) => resume(event, name)}>
                {question}
              </a>
              <h2>
                <TermText text={answer} precedingText={ANSWERS.slice(0, i).join(' ')} />
              </h2>
            </li>
          ))}
        </ol>
        <nav aria-label="Reference">
          <ReferenceLinks />
        </nav>
        <p className={styles['fold']}>Fold here to quiz yourself.</p>
      </ScreenMain>
      <QuestionBar name="answers" isAnswered />
    </ScreenFrame>
  );
}

function PrintButton() {
  const print = useCommand('print');
  return (
    <button
      type="button"
      className={buttonClass('line')}
      aria-label="Print"
      onClick={() => void print.run()}
    >
      <Icon name="print" />
      <span>Print</span>
    </button>
  );
}

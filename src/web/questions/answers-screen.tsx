import { NARROW_WIDTH_PX } from '../../graphics/scene/lesson-diagrams/question-viewport.ts';
import { QUESTIONS } from '../../lessons/course/order.ts';
import { countFinishedParts } from '../../lessons/course/story-place.ts';
import { STORY } from '../../lessons/story/order.ts';
import { reachOf } from '../../scenario/files/reach.ts';
import { spellNumber } from '../../text/format.ts';
import { AfterTheStory } from '../course/activities.tsx';
import { QuestionGlyph } from '../course/question-glyph.tsx';
import { Stage } from '../frame/screen.tsx';
import { useAppState, useCommand, usePage } from '../kit/hooks/page.ts';
import { useDriver } from '../kit/hooks/use-driver.ts';
import { useMediaQuery } from '../kit/hooks/use-media.ts';
import { QrCode } from '../kit/qr-code.tsx';
import { TermText } from '../kit/term-text.tsx';
import { LessonBar } from '../screen/lesson-bar.tsx';
import { lessonPlace } from '../screen/lesson-place.ts';
import { ScreenFrame } from '../screen/screen-frame.tsx';
import { useScreenExport } from '../screen/use-screen-export.ts';
import styles from './answers-screen.module.css';
import questionStyles from './questions.module.css';
import { MissedPredictions } from './steps/missed-predictions.tsx';

const TITLE = 'How Amazon Aurora stores your data';
const NO_STEPS = { steps: [], index: 0, reveals: false, canGoBack: true };
const ANSWERS = QUESTIONS.map(({ answer }) => answer);

function describeProgress(finishedCount: number): string {
  const parts = `${spellNumber(STORY.length)} parts`;
  if (finishedCount === STORY.length)
    return 'You have finished the story. Everything else is optional.';
  return `You have finished ${finishedCount > 0 ? spellNumber(finishedCount) : 'none'} of the ${parts}.`;
}

/**
 * Ends the story with the finished questions' answers, and the others on request. The printout
 * has every answer, with the questions left of a fold line, so that it can be used as a quiz.
 */
export function AnswersScreen() {
  const { questions } = usePage();
  const print = useCommand('print');
  const isPresenting = useAppState((state) => state.presenting);
  const isNarrow = useMediaQuery(`(width < ${NARROW_WIDTH_PX}px)`);
  const seen = useAppState((state) => state.settings.seen);
  // Stored like a question's slider, so that links keep it.
  const showsAll = useAppState((state) => state.sliderSteps[0] === 1);
  const toggleAll = (): void => questions.setSlider(0, showsAll ? 0 : 1);
  const finishedCount = countFinishedParts(seen);
  const isFinished = finishedCount === STORY.length;
  const hasSeenAll = QUESTIONS.every(({ name }) => seen.includes(name));
  const leadsOn = showsAll || isFinished;
  const onwardLabel = questions.adjacent(1) === 'own' ? 'Try your own' : 'Go deeper';
  useDriver('teaching', {
    move: (direction) => {
      if (leadsOn || direction === -1) return false;
      toggleAll();
      return true;
    },
  });
  useScreenExport(() => ({ says: TITLE }));
  return (
    <ScreenFrame
      className={`${questionStyles['page']} ${styles['answers']}`}
      data-presenting={isPresenting || undefined}
      data-own-print
      data-narrow={isNarrow || undefined}
      place={lessonPlace('answers')}
    >
      <Stage>
        <div className={styles['head']}>
          <h2 id="headline" className="page-title">
            {TITLE}
          </h2>
          <SiteAddress />
        </div>
        <p className={`page-lead ${styles['progress']}`}>{describeProgress(finishedCount)}</p>
        <ol>
          {QUESTIONS.map(({ name, question, answer, icon }, i) => (
            <li
              key={name}
              data-optional={i >= STORY.length || undefined}
              data-withheld={!(showsAll || seen.includes(name)) || undefined}
            >
              <QuestionGlyph name={icon} />
              <p>{question}</p>
              <small>Not finished yet</small>
              <h2>
                <TermText text={answer} precedingText={ANSWERS.slice(0, i).join(' ')} />
              </h2>
            </li>
          ))}
        </ol>
        <div className={styles['next']}>
          <AfterTheStory />
        </div>
        <MissedPredictions />
        <nav aria-label="Answers">
          {hasSeenAll ? null : (
            <button type="button" onClick={toggleAll}>
              {showsAll ? 'Hide unfinished answers' : 'Show all answers'}
            </button>
          )}
          <button type="button" onClick={() => void print.run()}>
            Print
          </button>
        </nav>
        <p className={styles['fold']}>Fold here to quiz yourself.</p>
      </Stage>
      <LessonBar
        model={{ ...NO_STEPS, leadsOn, mainLabel: leadsOn ? onwardLabel : 'Show the rest' }}
      />
    </ScreenFrame>
  );
}

/** Tells the reader of a printout where to find the app, unless no other device can reach it. */
function SiteAddress() {
  const link = usePage().links.linkTo('#q=1');
  if (reachOf(link) === 'computer') return null;
  const { host, pathname, hash } = new URL(link);
  return (
    <>
      <p>
        Try it yourself<b>{host + pathname + hash}</b>
      </p>
      <QrCode text={link} />
    </>
  );
}

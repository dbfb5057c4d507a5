/** Shows one practice problem. The problems are in `src/lessons/practice`, and `PracticeController` runs them. */

import { type PropsWithChildren, useEffect, useRef, useState, useSyncExternalStore } from 'react';
import { depthsOfPractice } from '../../lessons/course/outline.ts';
import { isSoundAnswer } from '../../lessons/practice/problem.ts';
import { PRACTICE_TITLES } from '../../lessons/practice/titles.ts';
import captionStyles from '../frame/caption.module.css';
import { Stage } from '../frame/screen.tsx';
import { useAppState, useIsEmbedded, usePage } from '../kit/hooks/page.ts';
import { LinkButton } from '../kit/link-button.tsx';
import { Disclosure } from '../screen/disclosure.tsx';
import { LessonBar, useStepBarModel } from '../screen/lesson-bar.tsx';
import { LessonText, ScreenCaption } from '../screen/screen-caption.tsx';
import { PictureFrame } from '../screen/screen-frame.tsx';
import { AnswerForm } from './answer-form.tsx';
import styles from './practice.module.css';
import { type AttemptProps, practiceContent } from './practice-content.ts';
import { ProblemPicture } from './problem-picture.tsx';
import { SeedForm, useStudentSeed } from './seed-form.tsx';

export function PracticeScreen() {
  const { practice } = usePage();
  const isPresenting = useAppState((state) => state.presenting);
  const attempt = useSyncExternalStore(practice.subscribe, practice.current);
  // The form belongs to one attempt, so any change of the problem closes it.
  const [editedAttempt, setEditedAttempt] = useState<typeof attempt>(null);
  const { isMissing } = useStudentSeed();
  const toggle = useRef<HTMLButtonElement>(null);
  if (!attempt) return null;
  const isEditing = editedAttempt === attempt;
  const close = (): void => {
    setEditedAttempt(null);
    toggle.current?.focus();
  };
  return (
    <PictureFrame
      place={{ section: 'Try it', title: PRACTICE_TITLES[attempt.name] }}
      data-scrolls
      data-asks-logs={
        attempt.step === 0 ? attempt.problem.editable?.log.groupNumbers.length : undefined
      }
      className={styles['page']}
      data-presenting={isPresenting || undefined}
    >
      <Stage data-practice={attempt.name}>
        <Caption attempt={attempt}>
          {isEditing || isMissing ? (
            <SeedForm attempt={attempt} takesFocus={isEditing} onClose={close} />
          ) : (
            <Answer attempt={attempt} />
          )}
          <div className={captionStyles['links']}>
            <LinkButton
              ref={toggle}
              aria-expanded={isEditing || isMissing}
              onClick={() => setEditedAttempt(isEditing ? null : attempt)}
            >
              Change seed
            </LinkButton>
            <EditLog attempt={attempt} />
            <PracticeLinks attempt={attempt} />
          </div>
        </Caption>
        <ProblemPicture attempt={attempt} />
      </Stage>
      <LessonBar />
    </PictureFrame>
  );
}

/** The caption comes first in the document, so that a screen reader reads the question before the data. */
function Caption({ attempt, children }: PropsWithChildren<AttemptProps>) {
  const { announce } = usePage();
  const { seed, problem } = attempt;
  const { headline, detail, isAsking } = practiceContent(attempt);
  const heading = useRef<HTMLHeadingElement>(null);
  const previous = useRef(attempt);
  useEffect(() => {
    const before = previous.current;
    if (before === attempt) return;
    previous.current = attempt;
    // “Next step” keeps the focus, so that Enter continues.
    if (attempt.step > 0 && document.activeElement !== document.body)
      announce(`${headline} ${detail}`);
    else if (
      document.activeElement === document.body ||
      document.activeElement?.closest('#playback, [data-another]')
    )
      heading.current?.focus();
  });
  return (
    <ScreenCaption scrollKey={headline} className={styles['caption']}>
      <div className={styles['title']}>
        <b id="problem">
          Practice problem <bdi translate="no">{typeof seed === 'number' ? seed : `“${seed}”`}</bdi>
        </b>
        {isAsking ? null : <span>{problem.prompt.headline}</span>}
      </div>
      <LessonText
        ref={heading}
        {...{ headline, detail }}
        aria-describedby="verdict detail"
        data-initial-focus
      />
      {children}
    </ScreenCaption>
  );
}

/** Opens the problem's logs for editing. The answers stay hidden until the problem has been answered. */
function EditLog({ attempt }: AttemptProps) {
  const { lessons } = usePage();
  const { editable } = attempt.problem;
  if (!editable) return null;
  const asked = practiceContent(attempt).isAsking ? editable.asked : null;
  return (
    <LinkButton
      onClick={() => void lessons.log.edit({ ...editable, asked, answer: null, step: 0 })}
    >
      Edit this log
    </LinkButton>
  );
}

function Answer({ attempt }: AttemptProps) {
  const { name, seed, task, problem, answer, step } = attempt;
  const { verdict, isAsking } = practiceContent(attempt);
  return (
    <div className={styles['answer']}>
      {isAsking ? <AnswerForm key={`${name} ${seed} ${task}`} problem={problem} /> : null}
      <p
        id="verdict"
        className={styles['verdict']}
        data-right={isSoundAnswer(problem, answer)}
        hidden={!verdict}
      >
        {verdict}
      </p>
      {step > 0 ? (
        <p className={styles['title']}>{`Step ${step} of ${problem.steps.length}`}</p>
      ) : null}
    </div>
  );
}

const TRY_ANOTHER = 'Try another';

/** The rule, and another problem unless the main button already offers one. */
function PracticeLinks({ attempt }: AttemptProps) {
  const { practice } = usePage();
  const mainLabel = useStepBarModel()?.mainLabel;
  return (
    <>
      <LinkButton
        data-another
        hidden={mainLabel === TRY_ANOTHER}
        onClick={() => practice.tryAnother()}
      >
        {TRY_ANOTHER}
      </LinkButton>
      <Rule key={`${attempt.name} ${attempt.seed}`} attempt={attempt} />
    </>
  );
}

function Rule({ attempt: { name, problem } }: AttemptProps) {
  const page = usePage();
  const isEmbedded = useIsEmbedded();
  return (
    <Disclosure label="The rule">
      <div className={styles['rule']} tabIndex={-1}>
        <p>{problem.rule}</p>
        {depthsOfPractice(name).map((depth) => (
          <LinkButton
            key={depth.name}
            hidden={isEmbedded}
            onClick={() => void page.questions.openDepth(depth)}
          >
            {depth.title}
          </LinkButton>
        ))}
      </div>
    </Disclosure>
  );
}

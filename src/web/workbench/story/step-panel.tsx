import {
  ArrowLeft,
  ArrowRight,
  Clapperboard,
  Lightbulb,
  List,
  Pause,
  Play,
  RotateCcw,
} from 'lucide-react';
import { type KeyboardEvent, useEffect, useRef } from 'react';
import { ANIMATION_SKIPPED_MESSAGE, type StoryController } from '../../../app/story/storyteller.ts';
import { chapterNumberOf } from '../../../lessons/chapters/chapter-number.ts';
import { formatStepRef } from '../../../lessons/steps/place.ts';
import type { Chapter } from '../../../lessons/steps/step.ts';
import { useApp, usePage } from '../hooks/page.ts';
import { Button, IconButton } from '../kit/button.tsx';
import { Cards } from './cards.tsx';
import { ChapterTerms, useChapterTerms } from './chapter-terms.tsx';
import { PredictionForm } from './prediction.tsx';
import { Prose } from './prose.tsx';
import styles from './story.module.css';
import { useArrival } from './use-arrival.ts';
import type { ReadingPlace } from './use-story.ts';

interface StepPanelProps {
  readonly reading: ReadingPlace;
  readonly controller: StoryController;
}

/** One step: what it says, what to do, what came of it. */
export function StepPanel({ reading, controller }: StepPanelProps) {
  const { now, chapter, chapterNumber, step, stepNumber } = reading;
  const presenting = useApp((state) => state.presenting);
  const terms = useChapterTerms(reading, controller.chapters);
  const last = chapter.steps.length - 1;
  const box = useRef<HTMLDivElement>(null);
  const name = formatStepRef(now);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new step begins at its top.
  useEffect(() => {
    box.current?.scrollTo({ top: 0 });
    // On a phone it is the whole panel that scrolls.
    box.current?.parentElement?.scrollIntoView({ block: 'start' });
  }, [name]);
  const heading = useArrival(`${name} ${now.hasLeftRun}`);
  return (
    <article
      className={styles['step']}
      onKeyDown={(event) => turnByKey(event, controller)}
      aria-label={`${chapter.title}: ${step.title}`}
    >
      <Head reading={reading} last={controller.chapters.at(-1) ?? chapter} />
      {/* A long text scrolls by key. */}
      <div
        ref={box}
        className={styles['text']}
        role="group"
        aria-label="Step text"
        tabIndex={0}
        data-presenting={presenting || undefined}
      >
        <h2 ref={heading} tabIndex={-1}>
          {stepNumber === 0 ? chapter.title : step.title}
        </h2>
        {stepNumber === 0 ? <p className={styles['question']}>{chapter.question}</p> : null}
        <ChapterTerms key={chapter.id} terms={terms} />
        <p>
          <Prose text={step.intro} />
        </p>
        {step.prediction ? (
          <PredictionForm prediction={step.prediction} controller={controller} after={step.intro} />
        ) : null}
        <StepActionPrompt reading={reading} controller={controller} />
        {now.done ? <Outcome reading={reading} /> : null}
        {now.done && stepNumber === last ? <Cards chapter={chapter} /> : null}
        {presenting ? <p className={styles['notes']}>{step.presenterNotes}</p> : null}
      </div>
      <Turn
        controller={controller}
        first={chapterNumber === 0 && stepNumber === 0}
        reading={reading}
      />
    </article>
  );
}

function Head({ reading, last }: { readonly reading: ReadingPlace; readonly last: Chapter }) {
  const { story, store } = usePage();
  const watching = useApp((state) => state.autoplay);
  const { chapter, chapterNumber, stepNumber } = reading;
  const leave = (): void => {
    store.getState().setStoryPage('chapters');
    story.close();
  };
  return (
    <div className={styles['head']}>
      <IconButton label="All chapters" icon={List} onClick={leave} />
      <p>
        Chapter {chapterNumber} of {chapterNumberOf(last)} · step {stepNumber + 1} of{' '}
        {chapter.steps.length}
      </p>
      <IconButton
        label={watching ? 'Stop autoplay' : 'Autoplay the story'}
        icon={watching ? Pause : Clapperboard}
        aria-pressed={watching}
        onClick={() => store.getState().setAutoplay(!watching)}
      />
      <progress
        className={styles['progress']}
        max={chapter.steps.length}
        value={stepNumber + (reading.now.done ? 1 : 0)}
        aria-label="Chapter progress"
      />
    </div>
  );
}

/** What to do, and whoever rather watches has it done. */
function StepActionPrompt({ reading, controller }: StepPanelProps) {
  const { now, step } = reading;
  if (now.hasLeftRun) {
    return (
      // Another button than "Show me": whoever pressed this one does not stand on that one unawares.
      <div key="away" className={styles['away']} role="status">
        <p className={styles['todo']}>The simulation no longer matches this step.</p>
        <Button kind="primary" icon={RotateCcw} onClick={() => controller.restartStep()}>
          Return to the story
        </Button>
      </div>
    );
  }
  if (now.done) return null;
  return (
    <div key="deed" className={styles['deed']}>
      <p className={styles['todo']}>
        <Lightbulb className={styles['icon']} aria-hidden="true" /> {step.action.label}
      </p>
      <Button kind="primary" icon={Play} onClick={() => controller.show()}>
        Show me
      </Button>
      {now.showsHint ? (
        <p className={styles['hint']}>
          <Prose text={step.hint} after={step.intro} />
        </p>
      ) : null}
    </div>
  );
}

/** What came of it, in the place of what there was to do. */
function Outcome({ reading: { now, step } }: Pick<StepPanelProps, 'reading'>) {
  const heading = useArrival();
  const text = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    text.current?.scrollIntoView({ block: 'nearest' });
  }, []);
  return (
    <>
      <h3 ref={heading} tabIndex={-1} className="visually-hidden">
        Result
      </h3>
      {now.skippedAnimation ? <p className={styles['hint']}>{ANIMATION_SKIPPED_MESSAGE}</p> : null}
      <p ref={text} className={styles['out']}>
        <Prose text={step.outcome} figures={now.figures} after={step.intro} />
      </p>
    </>
  );
}

/** A presenter's remote sends these. */
function turnByKey(event: KeyboardEvent, controller: StoryController): void {
  if (event.key !== 'PageDown' && event.key !== 'PageUp') return;
  event.preventDefault();
  if (event.key === 'PageDown') controller.next();
  else controller.back();
}

interface TurnProps extends StepPanelProps {
  readonly first: boolean;
}

function Turn({ reading, controller, first }: TurnProps) {
  const { now, chapter, stepNumber } = reading;
  const ends = stepNumber === chapter.steps.length - 1 && chapter === controller.chapters.at(-1);
  return (
    <div className={styles['turn']}>
      <Button icon={ArrowLeft} aria-disabled={first} onClick={() => controller.back()}>
        Back
      </Button>
      <span className={styles['space']} />
      <Button
        kind={now.done ? 'primary' : 'plain'}
        icon={ArrowRight}
        aria-disabled={ends}
        onClick={() => controller.next()}
      >
        Next
      </Button>
    </div>
  );
}

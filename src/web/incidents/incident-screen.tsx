import { type KeyboardEvent, useLayoutEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { encodeReportLink } from '../../analysis/drill/links.ts';
import type { IncidentControls } from '../../app/questions/incident-controls.ts';
import { questionFragment } from '../../app/store/navigation/question-fragment.ts';
import { isResolvedByUser } from '../../lessons/adapters/incident/attempts.ts';
import { CODE_SAMPLES } from '../../lessons/incidents/code-samples.ts';
import type { CodeSample, Evidence, Fix } from '../../lessons/incidents/incident.ts';
import { INCIDENT_NAMES } from '../../lessons/incidents/names.ts';
import { INCIDENT_SUMMARIES } from '../../lessons/incidents/summaries.ts';
import { isIncidentName } from '../../lessons/names.ts';
import { barButtonClass } from '../frame/bar.ts';
import { PlayButton } from '../frame/playback.tsx';
import { BarButton, type MainAction, StepBar } from '../frame/step-bar.tsx';
import { useAppState, usePage } from '../kit/hooks/page.ts';
import { useDriver } from '../kit/hooks/use-driver.ts';
import { useFocusFallback } from '../kit/hooks/use-focus-fallback.ts';
import { Icon } from '../kit/icon.tsx';
import { PictureFrame } from '../screen/screen-frame.tsx';
import { CodeDialog, CodePanel } from './code-panel.tsx';
import { EvidenceButtons, EvidenceDialog } from './evidence-dialog.tsx';
import styles from './incident.module.css';
import { IncidentCaption } from './incident-caption.tsx';
import { IncidentStage } from './incident-stage.tsx';
import { useScrollKeys } from './operations-frame.tsx';
import { useIncident, useIncidentControls, useIncidentTimeline } from './use-incident.ts';

function readIncident(controls: IncidentControls) {
  const [question, attempts] = [controls.question, controls.attempts()];
  if (!question || !attempts) return null;
  const { isPlayed, recording } = attempts.current;
  const isResolved =
    isPlayed && recording.outcome?.isResolved === true && !isResolvedByUser(attempts);
  return { question, attempts, isResolved };
}

/** Plays an incident or a drill: the picture and its strips, a caption, the evidence and the fixes. */
export function IncidentScreen() {
  const incident = useIncident(readIncident);
  return incident && <Incident {...incident} />;
}

/** The footer takes the stage's keys, so that Space pauses a replay. Its buttons need Space too. */
function keepSpaceForButtons(event: KeyboardEvent): void {
  if (event.key === ' ' && event.target !== event.currentTarget) event.stopPropagation();
}

function Incident(props: NonNullable<ReturnType<typeof readIncident>>) {
  const { question, attempts, isResolved } = props;
  const { fixes, evidence, run } = question.replay;
  const controls = useIncidentControls();
  useScrollKeys();
  useDriver('teaching', {
    move: (direction) => controls.step(direction),
    play: () => controls.play(),
  });
  const name = useAppState((state) => state.lesson);
  const sliderSteps = useAppState((state) => state.sliderSteps);
  const footer = useRef<HTMLElement>(null);
  const frame = useFocusFallback<HTMLDivElement>(footer);
  const [opened, setOpened] = useState<Evidence | CodeSample | null>(null);
  // The attempts after which the user asked to try another fix.
  const [retriedAfter, setRetriedAfter] = useState<readonly number[]>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new `question` resets the screen.
  useLayoutEffect(() => {
    controls.update();
    setOpened(null);
    frame.current?.scrollTo(0, 0);
  }, [question]);

  const isRetrying = retriedAfter === sliderSteps;
  const isChoosing = attempts.all.length === 1 || isRetrying;
  const fixKey = `${name}/${attempts.current.fix?.id}`;
  const samples = isResolved && !isChoosing && CODE_SAMPLES[fixKey];
  const isTried = (fix: Fix): boolean => attempts.all.some((attempt) => attempt.fix === fix);
  const tryFix = (fix: Fix): void => {
    controls.tryFix(fix);
    // On a small screen, the user has scrolled past the picture to reach the button.
    frame.current?.scrollTo(0, 0);
  };
  const offerFixes = (): void => {
    flushSync(() => setRetriedAfter(sliderSteps));
    footer.current?.querySelector<HTMLElement>('[data-fix=untried]')?.focus();
  };
  const timeline = useIncidentTimeline();
  const main = useMainAction(isResolved ? undefined : fixes.find((fix) => !isTried(fix)), tryFix);
  const title = isIncidentName(name) ? INCIDENT_SUMMARIES[name].title : 'Failover drill';
  const [exitLabel, exitLink] =
    fixes.length > 0
      ? ['All incidents', questionFragment('incidents')]
      : ['Back to the report', encodeReportLink(run, sliderSteps)];
  const caption = <IncidentCaption attempts={attempts} isRetrying={isRetrying} />;
  return (
    <PictureFrame
      data-scrolls
      place={{ section: 'Incidents', title }}
      ref={frame}
      className={styles['incident']}
    >
      <IncidentStage question={question} timeline={timeline} frame={frame} caption={caption}>
        {samples ? (
          <CodePanel samples={samples} onExpand={setOpened} />
        ) : (
          <EvidenceButtons offered={evidence} onOpen={setOpened} />
        )}
      </IncidentStage>
      <StepBar
        ref={footer}
        data-keys="stage"
        onKeyDown={keepSpaceForButtons}
        round={<PlayButton timeline={timeline} className={barButtonClass('round')} />}
        main={main}
        aria-label={undefined}
        others={
          <a className={barButtonClass('exit')} href={exitLink}>
            {exitLabel}
          </a>
        }
        choices={
          isChoosing ? (
            fixes.map((fix) => (
              <FixButton key={fix.id} fix={fix} isTried={isTried(fix)} onTry={tryFix} />
            ))
          ) : (
            <BarButton onClick={offerFixes}>Choose another fix</BarButton>
          )
        }
      />
      {opened && <Details of={opened} onClose={() => setOpened(null)} />}
    </PictureFrame>
  );
}

function Details({ of, onClose }: { readonly of: Evidence | CodeSample; onClose(): void }) {
  return 'code' in of ? (
    <CodeDialog sample={of} onClose={onClose} />
  ) : (
    <EvidenceDialog evidence={of} onClose={onClose} />
  );
}

function FixButton({ fix, isTried, onTry }: { fix: Fix; isTried: boolean; onTry(fix: Fix): void }) {
  return (
    <BarButton
      className={styles['fix']}
      data-fix={isTried ? 'tried' : 'untried'}
      aria-description={isTried ? 'Already tried' : undefined}
      onClick={() => onTry(fix)}
    >
      <Icon name={isTried ? 'replay' : 'play'} />
      {fix.label}
    </BarButton>
  );
}

/** The main button steps through the attempt, then tries `nextFix` if there is one, and then leads on. */
function useMainAction(nextFix: Fix | undefined, tryFix: (fix: Fix) => void): MainAction {
  const { questions, headerActions } = usePage();
  const controls = useIncidentControls();
  const name = useAppState((state) => state.lesson);
  const isAtEnd = useIncident(() => controls.question && questions.caption()?.isAnswered);
  if (!isAtEnd) return { label: 'Next step', press: () => controls.step(1) };
  if (nextFix) return { label: 'Try a fix', press: () => tryFix(nextFix) };
  if (!isIncidentName(name)) return { label: 'Watch again', press: () => controls.play() };
  const next = INCIDENT_NAMES[INCIDENT_NAMES.indexOf(name) + 1];
  return {
    label: next ? 'Next incident' : 'Failover drill',
    press: () => headerActions.openLink(questionFragment(next ?? 'drill')),
  };
}

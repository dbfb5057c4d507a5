import type { KeyboardEvent, PropsWithChildren, ReactNode } from 'react';
import { flushSync } from 'react-dom';
import {
  barModelOf,
  liveLabels,
  REPLAY_LABEL,
  WRITE_LABEL,
} from '../../../app/sandbox/bar-model.ts';
import type { SandboxController } from '../../../app/sandbox/sandbox-controller.ts';
import {
  barButtonClass,
  focusMainButton,
  passFocusToMain,
  withFocusOnMain,
} from '../../frame/bar.ts';
import { eventTimelineOf } from '../../frame/event-timeline.ts';
import { PlayButton } from '../../frame/playback.tsx';
import { BackButton, BarButton, StepBar, Steps } from '../../frame/step-bar.tsx';
import { flag } from '../../kit/class-names.ts';
import { useSandbox, useSandboxState } from '../../kit/hooks/sandbox.ts';
import { useDriver } from '../../kit/hooks/use-driver.ts';
import { useFocusFallback } from '../../kit/hooks/use-focus-fallback.ts';
import { Icon } from '../../kit/icon.tsx';
import styles from './sandbox-bar.module.css';
import { WordField } from './word-field.tsx';

export function askForWord(sandbox: SandboxController): void {
  flushSync(() => void sandbox.playing.director.leave());
  document.querySelector<HTMLElement>('#playback input')?.focus();
}

function pressMain(sandbox: SandboxController): void {
  const state = sandbox.state.getState();
  const steps = state.screen?.steps;
  // Safari does not focus a clicked button, and Space must be able to pause the replay.
  if (liveLabels(state)[0] === REPLAY_LABEL || steps?.playback) focusMainButton();
  void sandbox.playing.director.main();
}

/** Starts the read, or the write while the read is the main action. */
export function startOther({ state, presenter: { controls } }: SandboxController): void {
  focusMainButton();
  void (liveLabels(state.getState())[1] === WRITE_LABEL ? controls.forward() : controls.showRead());
}

/** Offers the action of `startOther` while the run plays freely. */
export function OtherLink({ className = styles['read'] }: { className?: string | undefined }) {
  const sandbox = useSandbox();
  const label = useSandboxState(
    (state) => !state.screen?.steps && !state.tools && liveLabels(state)[1],
  );
  return label ? (
    <button
      ref={passFocusToMain}
      type="button"
      className={className}
      data-other
      onClick={() => startOther(sandbox)}
    >
      {label}
    </button>
  ) : null;
}

/** While the list of steps replaces the slider, the arrow keys move through the steps. */
function stepByArrow({ playing: { director } }: SandboxController, event: KeyboardEvent): void {
  const { key, altKey, ctrlKey, metaKey, shiftKey } = event;
  if (!['ArrowRight', 'ArrowLeft'].includes(key) || altKey || ctrlKey || metaKey || shiftKey)
    return;
  event.preventDefault();
  event.stopPropagation();
  if (key === 'ArrowLeft') void director.move(-1, 'inner');
  // A step forward can crash the writer or restart a node, so it takes a press of its own.
  else if (!event.repeat) void director.move(1, 'inner');
}

interface SandboxBarProps extends PropsWithChildren {
  /** These two show only while the run plays freely. */
  readonly menu?: ReactNode;
  readonly other?: ReactNode;
}

/** Shows Play and the reader's word, or the steps. A tour has its own controls instead. */
export function SandboxBar({ menu, other, children }: SandboxBarProps) {
  const sandbox = useSandbox();
  const { playing, presenter } = sandbox;
  const { director } = playing;
  // Without the app, the word's last step leads back to its field.
  const leadOn = (direction: 1 | -1) => direction === 1 && (askForWord(sandbox) ?? true);
  useDriver('stepping', sandbox.app ? null : { leadOn });
  const { main, steps, write, isInTour } = useSandboxState((state) => ({
    ...barModelOf(state, !!sandbox.app),
    isInTour: state.isInTour,
  }));
  // Escape and the browser's Back also switch between the two.
  const root = useFocusFallback<HTMLElement>(focusMainButton);
  const startWrite = withFocusOnMain(() => presenter.controls.forward());
  return (
    <StepBar
      ref={root}
      hidden={isInTour}
      data-stepping={flag(steps)}
      onKeyDown={(event) => steps && stepByArrow(sandbox, event)}
      round={
        steps ? (
          <BackButton canGoBack={steps.canGoBack} back={() => void director.move(-1)} />
        ) : (
          <PlayButton
            timeline={eventTimelineOf(playing.player)}
            className={barButtonClass('round')}
          />
        )
      }
      main={{
        ...main,
        // The label changes only once the first step has loaded, which can outlast a double click.
        isOneShot: !steps && main.label !== 'Next step',
        press: () => pressMain(sandbox),
      }}
      others={
        <>
          {write === 'field' ? <WordField submit={startWrite} /> : null}
          {write === 'link' ? (
            <BarButton place="exit" data-secondary="" onClick={startWrite}>
              {WRITE_LABEL}
            </BarButton>
          ) : null}
          {steps?.exitLabel ? (
            <BarButton place="exit" onClick={withFocusOnMain(() => director.leave())}>
              {steps.exitLabel}
            </BarButton>
          ) : null}
          {other}
        </>
      }
      end={steps ? null : menu}
    >
      {steps?.nextLabel ? (
        <BarButton
          place="round"
          className={styles['next']}
          aria-label={steps.nextLabel}
          data-counts-presses={steps.nextLabel}
          onClick={() => void director.move(1)}
        >
          <Icon name="next" />
        </BarButton>
      ) : null}
      {steps ? <Steps items={steps.items} story={steps.story} /> : null}
      {children}
    </StepBar>
  );
}

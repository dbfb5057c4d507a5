import { ChevronDown, ChevronsRight, Pause, Play, RotateCcw } from 'lucide-react';
import { formatShortDuration } from '../../../graphics/scene/drawing/amount-words.ts';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { useApp, useCommand, useSummary } from '../hooks/page.ts';
import { useArrangement } from '../hooks/use-arrangement.ts';
import { Button, IconButton } from '../kit/button.tsx';
import { CommandButton } from '../kit/command-button.tsx';
import { paceText, rateText } from '../kit/format.ts';
import { OpensLater, openedLater } from '../kit/opens-later.tsx';
import { Simulated } from '../kit/simulated.tsx';
import styles from './playback.module.css';
import { SeekProgress } from './seek-progress.tsx';
import { TimelineTrack } from './timeline.tsx';

const TimeTools = openedLater(async () => (await import('./time-tools.tsx')).TimeTools);
const Speeds = openedLater(async () => (await import('./speeds.tsx')).Speeds);

/** The run in time: play it, skip to what happens next, go anywhere on its line, and the tools of clock and speed. */
export function Playback() {
  // Time alone helps: the way there stands out.
  const awaits = useSummary(({ status }) => status.awaits);
  return (
    <div
      className={styles['playback']}
      data-arrangement={useArrangement()}
      data-awaits={awaits || undefined}
    >
      <PlayButton />
      <StepButton />
      <CommandButton id="skip" icon={ChevronsRight} />
      <TimelineTrack />
      <Clock />
      <Speed />
      <SeekProgress />
    </div>
  );
}

function PlayButton() {
  const command = useCommand('play');
  const moving = useSummary((summary) => summary.state !== 'paused');
  const replays = useSummary((summary) => summary.replays);
  const atRest = replays ? RotateCcw : Play;
  return (
    <span className={styles['play']}>
      <IconButton
        kind="plain"
        icon={moving ? Pause : atRest}
        label={command.title()}
        keys="K"
        onClick={() => void command.run()}
      />
      <PauseOnDots />
    </span>
  );
}

/** Steps by key event rather than by event, so that every click changes the caption. */
function StepButton() {
  const command = useCommand('next-beat');
  return (
    <span className={styles['step']}>
      <Button title={`${command.title()} (${command.keys[0]})`} onClick={() => void command.run()}>
        Step
      </Button>
    </span>
  );
}

/** One dot for each moment at which playing stops by itself. */
function PauseOnDots() {
  const count = useApp((state) => state.pauseOn.length);
  return (
    <span className={styles['marks']} aria-hidden="true">
      {Array.from({ length: count }, (_, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the dots are alike but for their place.
        <i key={index} />
      ))}
    </span>
  );
}

/** The time, which opens what can be done with it. */
function Clock() {
  const shownUs = useSummary((summary) => summary.shownUs);
  return (
    <OpensLater
      what={TimeTools}
      trigger={
        <button
          type="button"
          className={styles['clock']}
          aria-label="Time tools"
          aria-haspopup="menu"
        >
          <span>
            {/* Not a live region: it would never stop talking. */}
            <span className={styles['digits']}>{formatClockTime(shownUs)}</span>
            <Simulated />
          </span>
          <ChevronDown aria-hidden="true" />
        </button>
      }
    />
  );
}

function Speed() {
  const rateUs = useSummary((summary) => summary.rateUs);
  const slowBy = useSummary((summary) => summary.slowBy);
  const skipped = useSummary((summary) => summary.skipped);
  const label = paceText(rateUs);
  const isNarrow = useArrangement() === 'narrow';
  const isSlow = slowBy >= 1.5;
  return (
    <OpensLater
      what={Speeds}
      trigger={
        <button
          type="button"
          className={styles['speed']}
          aria-label={`Speed: ${label}`}
          aria-haspopup="menu"
          data-slow={isSlow || undefined}
        >
          <span>
            {isNarrow ? `${rateText(rateUs)}/s` : label}
            {skipped ? (
              <small>» skipped {formatShortDuration(skipped.toUs - skipped.fromUs)}</small>
            ) : isSlow ? (
              <small>{Math.round(slowBy)}× slower than set</small>
            ) : null}
          </span>
          <ChevronDown aria-hidden="true" />
        </button>
      }
    />
  );
}

import { useEffect, useState } from 'react';
import type { ActionPreviewState, Toast } from '../../../app/store/app-store.ts';
import { VIEW_TABS } from '../../../app/store/views.ts';
import { FORESEEN_ID, previewPlacementOf } from '../foresight/use-foresight.ts';
import { useApp, useCommand, usePage, useSummary } from '../hooks/page.ts';
import { useDoneBelow } from '../hooks/use-done-below.ts';
import { useHelp } from '../hooks/use-help.ts';
import { useKillMode } from '../hooks/use-kill-mode.ts';
import { Button } from '../kit/button.tsx';
import { TermText } from '../kit/term-text.tsx';
import { useToastTime } from '../notices/toast.tsx';
import { Rules } from './rules.tsx';
import styles from './telling.module.css';

/** One sentence below the picture, with the button that helps; what the thing pointed at would do takes its place. */
export function CaptionBar() {
  const foreseen = useApp((state) => state.preview);
  const answer =
    foreseen && previewPlacementOf(foreseen.controlId) === 'stage' ? foreseen.result : null;
  return (
    <div className={styles['telling']}>
      {answer ? <Foreseen preview={answer} /> : <StatusCaption />}
      <Rules />
    </div>
  );
}

function Foreseen({ preview }: { readonly preview: NonNullable<ActionPreviewState['result']> }) {
  const [first, ...more] = preview.sentences;
  return (
    <div id={FORESEEN_ID} className={styles['words']}>
      <p className={styles['says']}>{first ?? 'Previewing the outcome…'}</p>
      <p className={styles['more']}>{more.join(' ')}</p>
    </div>
  );
}

/** Sentences of more letters are written smaller. */
const LONG = 76;
/** The longest headline that fits two lines on a phone at full size. */
const PHONE_MAX_LENGTH = 52;

/** What the view in sight says first, else what is so; a table says how to read it until something is the matter. */
function useCaption() {
  const tab = useApp((state) => state.tab);
  const viewCaption = useApp((state) => state.viewCaption);
  const { headline, action, awaits } = useSummary((summary) => summary.status);
  const help = useHelp();
  // The laboratory is about other runs.
  const isAmiss = tab !== 'lab' && (action !== null || awaits);
  if (viewCaption)
    return {
      ...viewCaption,
      isSmall: viewCaption.text.length > LONG,
      more: isAmiss ? headline : '',
    };
  if (tab === 'cluster' || isAmiss)
    return { text: headline, action: help, isSmall: headline.length > LONG, more: null };
  const howToRead = VIEW_TABS.find(({ id }) => id === tab)?.description ?? '';
  return { text: howToRead, action: null, isSmall: true, more: null };
}

/** The sentence and its deed; beneath it what was just done, else one line more. */
function StatusCaption() {
  const { text, action, isSmall, more } = useCaption();
  const killMode = useKillMode();
  const done = useDoneBelow();
  const headline = killMode ? 'Click a node, instance, or AZ to kill it.' : text;
  const below =
    more === null ? <Last headline={headline} /> : <SecondLine text={more} headline={headline} />;
  const next = action && (
    <Button kind="primary" onClick={action.run}>
      {action.label}
    </Button>
  );
  return (
    <>
      <div
        className={styles['words']}
        data-small={isSmall || undefined}
        data-long={headline.length > PHONE_MAX_LENGTH || undefined}
      >
        <p className={styles['says']}>{killMode ? headline : <TermText text={headline} />}</p>
        {done ? (
          <p className={styles['more']} role="status">
            {done.text}
          </p>
        ) : (
          below
        )}
      </div>
      {killMode ? <LeaveKillMode /> : next}
      {done ? <Undo done={done} /> : null}
    </>
  );
}

function SecondLine({ text, headline }: { readonly text: string; readonly headline: string }) {
  return (
    <p className={styles['more']}>
      <TermText text={text} after={headline} />
    </p>
  );
}

function LeaveKillMode() {
  const { store } = usePage();
  return (
    <Button keys="Esc" onClick={() => store.getState().setKillMode(false)}>
      Done
    </Button>
  );
}

/** The way back from what was just done, for as long as a notice stands. */
function Undo({ done }: { readonly done: Toast }) {
  const command = useCommand('undo');
  const reading = useToastTime(done.id);
  return (
    <span {...reading}>
      <Button kind="quiet" keys={command.keys[0]} onClick={() => void command.run()}>
        Undo
      </Button>
    </span>
  );
}

/** Whether time has gone on while it stands, and what is so is still so: then what happened is what is new. */
function useHasStepped(): boolean {
  const isPaused = useSummary(({ state }) => state === 'paused');
  const says = useSummary(({ status }) => status.headline);
  const count = useSummary((summary) => summary.count);
  const [since, setSince] = useState({ isPaused, says, count });
  if (since.isPaused !== isPaused || since.says !== says) setSince({ isPaused, says, count });
  return isPaused && since.says === says && since.count !== count;
}

/** How long a step back says what it undid, before what happened last is said again. */
const UNDID_MS = 2_500;

/** Why that is so, else what happened last. Read aloud by the status region, not from here. */
function Last({ headline }: { readonly headline: string }) {
  const tab = useApp((state) => state.tab);
  const why = useSummary((summary) => summary.status.detail);
  const last = useSummary((summary) => summary.caption);
  const undid = useSummary((summary) => summary.undoCaption);
  const count = useSummary((summary) => summary.count);
  const hasStepped = useHasStepped();
  const [over, setOver] = useState(-1);
  useEffect(() => {
    if (undid === '') return;
    const timer = setTimeout(() => setOver(count), UNDID_MS);
    return () => {
      clearTimeout(timer);
      setOver(-1);
    };
  }, [undid, count]);
  if (tab === 'lab') return null;
  const isUndone = undid !== '' && over !== count;
  const current = hasStepped ? last : why || last;
  return (
    <SecondLine text={isUndone ? `Stepped back over: ${undid}` : current} headline={headline} />
  );
}

/**
 * The caption bar describes the state of the cluster in a headline and a second line, and offers a
 * suggested action. The text comes from the run summary, unless the current view or kill mode
 * overrides it. `violation-indicator.tsx` adds a badge when the run violates an
 * invariant, and `violations-card.tsx` shows the details.
 */
import { useEffect, useState } from 'react';
import type { Toast } from '../../../app/store/app-store.ts';
import { VIEW_TABS } from '../../../app/store/views.ts';
import { Button } from '../../kit/button.tsx';
import { useAppState, useCommand, usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { TermText } from '../../kit/term-text.tsx';
import { useToastAutoDismiss } from '../../notices/toast.tsx';
import { useInlineUndoToast } from '../hooks/use-inline-undo-toast.ts';
import { useKillMode } from '../hooks/use-kill-mode.ts';
import { useSuggestedAction } from '../hooks/use-suggested-action.ts';
import styles from './caption-bar.module.css';
import { ViolationIndicator } from './violation-indicator.tsx';

/** The caption below the diagram. */
export function CaptionBar() {
  return (
    <div className={styles['bar']}>
      <StatusCaption />
      <ViolationIndicator />
    </div>
  );
}

/** Headlines with more characters than this use a smaller font. */
const SMALL_FONT_MIN_LENGTH = 76;
/** The longest headline that fits two lines on a phone at full size. */
const PHONE_MAX_LENGTH = 52;

/**
 * Returns the caption to show. A caption set by the current view takes precedence. Otherwise the
 * Cluster view shows the cluster status, and other views show their own description unless the
 * cluster needs attention.
 */
function useCaption() {
  const tab = useAppState((state) => state.tab);
  const viewCaption = useAppState((state) => state.viewCaption);
  const { headline, action, isAwaiting } = useRunSummary((summary) => summary.status);
  const suggestedAction = useSuggestedAction();
  // The Lab view shows separate runs, so the status of this run is irrelevant there.
  const needsAttention = tab !== 'lab' && (action !== null || isAwaiting);
  if (viewCaption)
    return {
      ...viewCaption,
      isSmall: viewCaption.text.length > SMALL_FONT_MIN_LENGTH,
      detail: needsAttention ? headline : '',
    };
  if (tab === 'cluster' || needsAttention)
    return {
      text: headline,
      action: suggestedAction,
      isSmall: headline.length > SMALL_FONT_MIN_LENGTH,
      detail: null,
    };
  const howToRead = VIEW_TABS.find(({ id }) => id === tab)?.description ?? '';
  return { text: howToRead, action: null, isSmall: true, detail: null };
}

/**
 * Shows the headline and its action button. The second line is the undo toast, if there is one, or
 * else the status detail.
 */
function StatusCaption() {
  const { text, action, isSmall, detail } = useCaption();
  const killMode = useKillMode();
  const toast = useInlineUndoToast();
  const headline = killMode ? 'Click a node, instance, or AZ to kill it.' : text;
  const secondLine =
    detail === null ? (
      <StatusDetailLine headline={headline} />
    ) : (
      <SecondLine text={detail} headline={headline} />
    );
  const actionButton = action && (
    <Button kind="primary" data-playback onClick={action.run}>
      {action.label}
    </Button>
  );
  return (
    <>
      <div
        className={styles['caption']}
        data-small={isSmall || undefined}
        data-long={headline.length > PHONE_MAX_LENGTH || undefined}
      >
        <p className={styles['headline']}>{killMode ? headline : <TermText text={headline} />}</p>
        {toast ? (
          <p className={styles['detail']} role="status">
            {toast.text}
          </p>
        ) : (
          secondLine
        )}
      </div>
      {killMode ? <ExitKillModeButton /> : actionButton}
      {toast ? <UndoButton toast={toast} /> : null}
    </>
  );
}

function SecondLine({ text, headline }: { readonly text: string; readonly headline: string }) {
  return (
    <p className={styles['detail']}>
      <TermText text={text} precedingText={headline} />
    </p>
  );
}

function ExitKillModeButton() {
  const { store } = usePage();
  return (
    <Button shortcut="Esc" onClick={() => store.getState().setKillMode(false)}>
      Done
    </Button>
  );
}

/** An Undo button for the last action, shown until its toast is dismissed. */
function UndoButton({ toast }: { readonly toast: Toast }) {
  const command = useCommand('undo');
  const timerHandlers = useToastAutoDismiss(toast.id);
  return (
    <span {...timerHandlers}>
      <Button kind="quiet" shortcut={command.keys[0]} onClick={() => void command.run()}>
        Undo
      </Button>
    </span>
  );
}

/**
 * True if the user has stepped while paused and the status headline has not changed. The last event
 * is then more informative than the status detail.
 */
function useHasStepped(): boolean {
  const isPaused = useRunSummary(({ state }) => state === 'paused');
  const says = useRunSummary(({ status }) => status.headline);
  const count = useRunSummary((summary) => summary.count);
  const [baseline, setBaseline] = useState({ isPaused, says, count });
  if (baseline.isPaused !== isPaused || baseline.says !== says)
    setBaseline({ isPaused, says, count });
  return isPaused && baseline.says === says && baseline.count !== count;
}

/** How long the "Stepped back over" notice replaces the usual second line. */
const STEP_BACK_NOTICE_MS = 2_500;

/**
 * Shows the detail of the current status, or else the last event. Screen reader announcements come
 * from the status live region, not from this element.
 */
function StatusDetailLine({ headline }: { readonly headline: string }) {
  const tab = useAppState((state) => state.tab);
  const statusDetail = useRunSummary((summary) => summary.status.detail);
  const lastEventText = useRunSummary((summary) => summary.caption);
  const undoCaption = useRunSummary((summary) => summary.undoCaption);
  const count = useRunSummary((summary) => summary.count);
  const hasStepped = useHasStepped();
  const [expiredAtCount, setExpiredAtCount] = useState(-1);
  useEffect(() => {
    if (undoCaption === '') return;
    const timer = setTimeout(() => setExpiredAtCount(count), STEP_BACK_NOTICE_MS);
    return () => {
      clearTimeout(timer);
      setExpiredAtCount(-1);
    };
  }, [undoCaption, count]);
  if (tab === 'lab') return null;
  const showsStepBack = undoCaption !== '' && expiredAtCount !== count;
  const current = hasStepped ? lastEventText : statusDetail || lastEventText;
  return (
    <SecondLine
      text={showsStepBack ? `Stepped back over: ${undoCaption}` : current}
      headline={headline}
    />
  );
}

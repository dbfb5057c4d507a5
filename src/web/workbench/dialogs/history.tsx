import type { ReactNode } from 'react';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { endOfInstant } from '../../../sim/engine/time.ts';
import { capitalize, formatCount } from '../../../text/format.ts';
import { Dialog } from '../../kit/dialog.tsx';
import { usePage, useRunSummary } from '../../kit/hooks/page.ts';
import { listTimelineLandmarks } from '../playback/timeline-text.ts';
import styles from './history.module.css';

/** Shows the run's other branches, its undo and redo history, and its outages and recoveries. */
export function HistoryDialog() {
  return (
    <Dialog title="Run history">
      <Branches />
      <UndoHistory />
      <Incidents />
    </Dialog>
  );
}

interface SectionProps {
  readonly title: string;
  /** Shown instead of the list when it is empty. */
  readonly emptyText: string;
  readonly children: readonly ReactNode[];
}

function Section({ title, emptyText, children }: SectionProps) {
  return (
    <section className={styles['section']} aria-label={title}>
      <h3>{title}</h3>
      {children.length > 0 ? <ul>{children}</ul> : <p>{emptyText}</p>}
    </section>
  );
}

interface EntryProps {
  readonly label: string;
  readonly detail: string;
  onSelect(): void;
}

/**
 * A list entry. Clicking it closes the dialog before running `onSelect`, so that focus returns to
 * where it was.
 */
function Entry({ label, detail, onSelect }: EntryProps) {
  const { store } = usePage();
  return (
    <li>
      <button
        type="button"
        className={styles['entry']}
        onClick={() => {
          store.getState().openDialog(null);
          onSelect();
        }}
      >
        <span>{label}</span>
        <span className={styles['when']}>{detail}</span>
      </button>
    </li>
  );
}

function Branches() {
  const { player, store } = usePage();
  const branches = useRunSummary((summary) => summary.branches);
  const switchTo = (id: number): void => {
    player.switchToBranch(id);
    store.getState().dismissActions();
  };
  return (
    <Section
      title="Other branches"
      emptyText="None yet. If you rewind and take an action, the run branches and the previous branch is kept here (up to eight)."
    >
      {branches.map(({ id, title, leftAt }) => (
        <Entry
          key={id}
          label={`Switch to: ${title}`}
          detail={`left at ${formatClockTime(leftAt.timeUs)}`}
          onSelect={() => switchTo(id)}
        />
      ))}
    </Section>
  );
}

interface UndoEntry {
  readonly key: string;
  readonly label: string;
  readonly steps: number;
}

const toUndoEntries = (verb: 'Undo' | 'Redo', list: readonly string[]): readonly UndoEntry[] =>
  list.map((label, i) => ({ key: `${verb} ${i}`, label: `${verb}: ${label}`, steps: i + 1 }));

function UndoHistory() {
  const { player, store } = usePage();
  const undoItems = toUndoEntries('Undo', player.undoLabels()).map(({ key, label, steps }) => (
    <Entry
      key={key}
      label={label}
      detail={steps > 1 ? `and ${formatCount(steps - 1, 'later action')}` : ''}
      onSelect={() => {
        player.undo(steps);
        store.getState().dismissActions();
      }}
    />
  ));
  const redoItems = toUndoEntries('Redo', player.redoLabels()).map(({ key, label, steps }) => (
    <Entry
      key={key}
      label={label}
      detail={steps > 1 ? `and ${formatCount(steps - 1, 'earlier action')}` : ''}
      onSelect={() => player.redo(steps)}
    />
  ));
  return (
    <Section title="Actions" emptyText="No actions yet.">
      {[...redoItems.toReversed(), ...undoItems]}
    </Section>
  );
}

/** The maximum number of incidents to list. Older ones remain visible on the timeline. */
const MAX_INCIDENTS = 100;

function Incidents() {
  const { player, timelineFeed: feed } = usePage();
  const track = feed.data();
  const incidents = track ? listTimelineLandmarks(track) : [];
  return (
    <Section
      title="Outages and recoveries"
      emptyText="None so far. Reads and writes have not been interrupted."
    >
      {incidents
        .slice(-MAX_INCIDENTS)
        .toReversed()
        .map(({ key, atUs, text }) => (
          <Entry
            key={key}
            label={capitalize(text)}
            detail={formatClockTime(atUs)}
            onSelect={() => player.seek(endOfInstant(atUs))}
          />
        ))}
    </Section>
  );
}

import type { ReactNode } from 'react';
import { formatClockTime } from '../../../sim/aurora/narration/clock-text.ts';
import { endOfInstant } from '../../../sim/engine/time.ts';
import { capitalize, formatCount } from '../../../text/format.ts';
import { usePage, useSummary } from '../hooks/page.ts';
import { Dialog } from '../kit/dialog.tsx';
import { momentsOf } from '../playback/track-words.ts';
import styles from './history.module.css';

/** The ways this run has gone: futures that were left, what was done and undone, and its moments to go to. */
export function HistoryDialog() {
  return (
    <Dialog title="Run history">
      <Branches />
      <UndoHistory />
      <Moments />
    </Dialog>
  );
}

interface SectionProps {
  readonly title: string;
  /** Said in place of the list when there is nothing. */
  readonly nothing: string;
  readonly children: readonly ReactNode[];
}

function Section({ title, nothing, children }: SectionProps) {
  return (
    <section className={styles['section']} aria-label={title}>
      <h3>{title}</h3>
      {children.length > 0 ? <ul>{children}</ul> : <p>{nothing}</p>}
    </section>
  );
}

interface EntryProps {
  readonly what: string;
  readonly when: string;
  onChoose(): void;
}

/** One line. The dialog closes before anything is done, so that focus is back where it was. */
function Entry({ what, when, onChoose }: EntryProps) {
  const { store } = usePage();
  return (
    <li>
      <button
        type="button"
        className={styles['entry']}
        onClick={() => {
          store.getState().openDialog(null);
          onChoose();
        }}
      >
        <span>{what}</span>
        <span className={styles['when']}>{when}</span>
      </button>
    </li>
  );
}

function Branches() {
  const { player, store } = usePage();
  const branches = useSummary((summary) => summary.branches);
  const switchTo = (id: number): void => {
    player.switchToBranch(id);
    store.getState().dismissActions();
  };
  return (
    <Section
      title="Other branches"
      nothing="None yet. If you rewind and take an action, the run branches and the previous branch is kept here (up to eight)."
    >
      {branches.map(({ id, title, leftAt }) => (
        <Entry
          key={id}
          what={`Switch to: ${title}`}
          when={`left at ${formatClockTime(leftAt.timeUs)}`}
          onChoose={() => switchTo(id)}
        />
      ))}
    </Section>
  );
}

interface UndoEntry {
  readonly key: string;
  readonly what: string;
  readonly times: number;
}

const toUndoEntries = (verb: 'Undo' | 'Redo', list: readonly string[]): readonly UndoEntry[] =>
  list.map((label, i) => ({ key: `${verb} ${i}`, what: `${verb}: ${label}`, times: i + 1 }));

function UndoHistory() {
  const { player, store } = usePage();
  const undone = toUndoEntries('Undo', player.undoLabels()).map(({ key, what, times }) => (
    <Entry
      key={key}
      what={what}
      when={times > 1 ? `and ${formatCount(times - 1, 'later action')}` : ''}
      onChoose={() => {
        player.undo(times);
        store.getState().dismissActions();
      }}
    />
  ));
  const redone = toUndoEntries('Redo', player.redoLabels()).map(({ key, what, times }) => (
    <Entry
      key={key}
      what={what}
      when={times > 1 ? `and ${formatCount(times - 1, 'earlier action')}` : ''}
      onChoose={() => player.redo(times)}
    />
  ));
  return (
    <Section title="Actions" nothing="No actions yet.">
      {[...redone.toReversed(), ...undone]}
    </Section>
  );
}

/** More are not listed; older ones are on the track. */
const MAX_INCIDENTS = 100;

function Moments() {
  const { player, timelineFeed: feed } = usePage();
  const track = feed.data();
  const moments = track ? momentsOf(track) : [];
  return (
    <Section
      title="Outages and recoveries"
      nothing="None so far. Reads and writes have not been interrupted."
    >
      {moments
        .slice(-MAX_INCIDENTS)
        .toReversed()
        .map(({ key, atUs, text }) => (
          <Entry
            key={key}
            what={capitalize(text)}
            when={formatClockTime(atUs)}
            onChoose={() => player.seek(endOfInstant(atUs))}
          />
        ))}
    </Section>
  );
}

import { type KeyboardEvent, memo, type RefObject, useLayoutEffect } from 'react';
import type { AccountEntry } from '../../../analysis/account/account.ts';
import type { RunAction } from '../../../analysis/account/actions/action.ts';
import type { MysqlAccount } from '../../../analysis/account/mysql/mysql-account.ts';
import { listLines } from '../../../analysis/account/words/list-lines.ts';
import { flag } from '../../kit/class-names.ts';
import { LinkButton } from '../../kit/link-button.tsx';
import { Prose } from '../../kit/translation/prose.tsx';
import styles from './account.module.css';

/** Must keep its identity between renders. An entry is named by its key. */
export interface EntryActions {
  goTo(key: string): void;
  /** Leaves the entry's action out, or includes it again. */
  toggle(key: string): void;
  /** Opens the story's part on failover. A saved page has no story. */
  readonly explainFailover: (() => void) | undefined;
}

/** Tab visits this many entries on each side of the current one. The arrow keys reach all. */
const TAB_STOP_REACH = 7;

const TOGGLE_LABELS: Readonly<Partial<Record<RowProps['status'], string>>> = {
  applied: 'Without it',
  chosen: 'Include it',
};

const canLeaveOut = ({ action, isAhead }: AccountEntry): boolean =>
  action?.status === 'applied' && !isAhead;

const isFailover = ({ key }: AccountEntry): boolean => key.startsWith('failover-');

/** Playback renews the entries, so a row takes plain values, and renders only if one has changed. */
interface RowProps extends Pick<AccountEntry, 'title' | 'tone' | 'isAhead'> {
  readonly id: string;
  readonly number: number | undefined;
  readonly status: RunAction['status'] | 'automatic';
  readonly line: string;
  readonly mysqlText: string | undefined;
  readonly mysqlTone: string;
  readonly isCurrent: boolean;
  readonly tabIndex: number;
  /** True for the one row whose “Without it” does not wait for the mouse or the focus. */
  readonly showsToggle: boolean;
  /** True for the latest failover. */
  readonly isExplained: boolean;
  readonly actions: EntryActions;
}

const Row = memo(function EntryRow(row: RowProps) {
  const { id, title, status, isAhead, tabIndex, actions } = row;
  const label = TOGGLE_LABELS[status] ?? '';
  return (
    <li
      className={styles['entry']}
      data-status={status}
      data-tone={row.tone}
      data-ahead={isAhead}
      data-shows-toggle={flag(row.showsToggle)}
    >
      <button
        type="button"
        className={styles['goTo']}
        tabIndex={tabIndex}
        aria-current={row.isCurrent || undefined}
        onClick={() => actions.goTo(id)}
      >
        <span className={styles['number']}>{row.number}</span>{' '}
        <span className={styles['title']}>{title}</span>
      </button>
      <LinkButton
        tabIndex={tabIndex}
        hidden={!label || (isAhead && status === 'applied')}
        aria-label={`${label}: ${title}`}
        onClick={() => actions.toggle(id)}
      >
        {label}
      </LinkButton>
      <p>{row.line ? <Prose text={row.line} /> : null}</p>
      <div className={styles['mysql']} data-writes={row.mysqlTone}>
        {row.mysqlText}
      </div>
      {row.isExplained ? (
        <LinkButton
          className={`link ${styles['why']}`}
          tabIndex={tabIndex}
          onClick={() => actions.explainFailover?.()}
        >
          Why is failover faster?
        </LinkButton>
      ) : null}
    </li>
  );
});

function moveFocusByArrow(event: KeyboardEvent): void {
  if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  const row = (event.target as Element).closest('li');
  const neighbors = { ArrowUp: row?.previousElementSibling, ArrowDown: row?.nextElementSibling };
  if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
  neighbors[event.key]?.querySelector('button')?.focus();
  event.preventDefault();
  event.stopPropagation();
}

/** Scrolls only the list, because a zoomed page must stay where the user has put it. */
function reveal(list: HTMLElement | null, index: number): void {
  const row = list?.children[index]?.getBoundingClientRect();
  // An entry must not scroll away from a pointer that aims at it.
  if (!list || !row || list.matches(':hover')) return;
  const { top, bottom } = list.getBoundingClientRect();
  list.scrollTop += Math.min(row.top - top, Math.max(0, row.bottom - bottom));
}

interface EntryListProps {
  readonly ref: RefObject<HTMLOListElement | null>;
  readonly entries: readonly AccountEntry[];
  /** An index, or -1. */
  readonly current: number;
  readonly phrases: MysqlAccount['phrases'] | undefined;
  readonly actions: EntryActions;
}

export function EntryList({ ref, entries, current, phrases, actions }: EntryListProps) {
  const lines = listLines(entries);
  const offered = entries.slice(0, current + 1).findLast(canLeaveOut) ?? entries.find(canLeaveOut);
  const explained = actions.explainFailover && entries.findLast(isFailover);
  const { key = '', consequence } = entries[current] ?? {};
  // biome-ignore lint/correctness/useExhaustiveDependencies: only another entry or a new text scrolls.
  useLayoutEffect(() => {
    const leftOut = entries.findIndex(({ action }) => action?.status === 'chosen');
    reveal(ref.current, current < 0 ? Math.max(0, leftOut) : current);
  }, [current, consequence, phrases?.get(key)?.text]);
  return (
    <ol ref={ref} className={styles['entries']} onKeyDown={moveFocusByArrow}>
      {entries.map((entry, i) => (
        <Row
          key={entry.key}
          id={entry.key}
          title={entry.title}
          tone={entry.tone}
          isAhead={entry.isAhead}
          number={entry.action?.number}
          status={entry.action?.status ?? 'automatic'}
          line={lines[i] ?? ''}
          mysqlText={phrases?.get(entry.key)?.text}
          mysqlTone={phrases?.get(entry.key)?.tone ?? 'normal'}
          isCurrent={i === current}
          tabIndex={Math.abs(i - current) <= TAB_STOP_REACH ? 0 : -1}
          showsToggle={entry === offered}
          isExplained={entry === explained}
          actions={actions}
        />
      ))}
    </ol>
  );
}

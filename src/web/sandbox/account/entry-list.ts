import type { AccountEntry } from '../../../analysis/account/account.ts';
import type { RunAction } from '../../../analysis/account/actions/action.ts';
import type { MysqlAccount } from '../../../analysis/account/mysql/mysql-account.ts';
import type { MysqlPhrase } from '../../../analysis/account/mysql/write-phrases.ts';
import { listLines } from '../../../analysis/account/words/list-lines.ts';
import { createButton, createElement, getText, setText } from '../../../graphics/host/dom.ts';
import { markNodeNames } from '../../../graphics/host/terms.ts';
import { guardDoubleClicks } from '../../frame/double-click.ts';
import styles from './account.module.css';

interface EntryActions {
  goTo(entry: AccountEntry): void;
  /** Leaves the action out, or includes it again. */
  toggle(action: RunAction): void;
  /** Opens the story's part on failover. A saved page has no story. */
  readonly explainFailover: (() => void) | undefined;
}

/** Tab visits this many entries on each side of the current one. The arrow keys reach all. */
const TAB_STOP_REACH = 7;

const TOGGLE_LABELS: Readonly<Record<RunAction['status'], string>> = {
  applied: 'Without it',
  chosen: 'Include it',
  opposite: '',
  inapplicable: '',
};

const NO_PHRASE: MysqlPhrase = { text: '', tone: 'normal' };

const canLeaveOut = ({ action, isAhead }: AccountEntry): boolean =>
  action?.status === 'applied' && !isAhead;

const isFailover = ({ key }: AccountEntry): boolean => key.startsWith('failover-');

interface RowState {
  readonly line: string;
  readonly mysql: MysqlPhrase;
  readonly isCurrent: boolean;
  readonly isTabStop: boolean;
  /** True for the one row whose “Without it” does not wait for the mouse or the focus. */
  readonly showsToggle: boolean;
  /** True for the latest failover. */
  readonly isExplained: boolean;
}

function renderWhy(button: HTMLElement, isShown: boolean, tabIndex: number): void {
  Object.assign(button, { tabIndex, hidden: !isShown });
  setText(button, isShown ? 'Why is failover faster?' : '');
}

function createRow(entry: AccountEntry, actions: EntryActions) {
  let shown = entry;
  let renderedKey = '';
  const number = createElement('span', styles['number']);
  const title = createElement('span', styles['title']);
  const goTo = createButton(styles['goTo'], () => actions.goTo(shown), number, ' ', title);
  const toggle = createButton('link', () => shown.action && actions.toggle(shown.action));
  const consequence = createElement('p', undefined);
  const phrase = createElement('div', styles['mysql']);
  const why = createButton(`link ${styles['why']}`, () => actions.explainFailover?.());
  const root = createElement('li', styles['entry'], goTo, toggle, consequence, phrase, why);
  guardDoubleClicks(toggle, () => getText(toggle));
  const render = (next: AccountEntry, state: RowState): void => {
    const { line, mysql, isCurrent, isTabStop, showsToggle, isExplained } = state;
    shown = next;
    const { action, tone, isAhead } = next;
    const status = action?.status ?? 'automatic';
    const texts = [action?.number, next.title, line, mysql.text];
    const key = [
      ...texts,
      status,
      tone,
      isAhead,
      isCurrent,
      isTabStop,
      showsToggle,
      isExplained,
    ].join('|');
    if (key === renderedKey) return;
    renderedKey = key;
    const label = action ? TOGGLE_LABELS[action.status] : '';
    setText(number, String(action?.number ?? ''));
    setText(title, next.title);
    setText(consequence, line, markNodeNames(line));
    setText(phrase, mysql.text);
    phrase.dataset['writes'] = mysql.tone;
    setText(toggle, label);
    Object.assign(root.dataset, { status, tone, ahead: String(isAhead) });
    root.toggleAttribute('data-shows-toggle', showsToggle);
    const tabIndex = isTabStop ? 0 : -1;
    renderWhy(why, isExplained, tabIndex);
    Object.assign(goTo, { tabIndex, ariaCurrent: isCurrent ? 'true' : null });
    const hidden = !label || (isAhead && status === 'applied');
    Object.assign(toggle, { tabIndex, hidden, ariaLabel: `${label}: ${next.title}` });
  };
  return { root, render };
}

/** The entries of an account. A row lives as long as its entry, so that it keeps the focus. */
export class EntryList {
  readonly root = createElement('ol', styles['entries']);
  readonly #actions: EntryActions;
  #rows = new Map<string, ReturnType<typeof createRow>>();

  constructor(actions: EntryActions) {
    this.#actions = actions;
    this.root.addEventListener('keydown', (event) => this.#onKeyDown(event));
  }

  /** `current` is an index, or -1. */
  render(
    entries: readonly AccountEntry[],
    current: number,
    phrases?: MysqlAccount['phrases'],
  ): void {
    const before = this.#rows;
    const lines = listLines(entries);
    const offered =
      entries.slice(0, current + 1).findLast(canLeaveOut) ?? entries.find(canLeaveOut);
    const explained = this.#actions.explainFailover && entries.findLast(isFailover);
    this.#rows = new Map(
      entries.map((entry, i) => {
        const row = before.get(entry.key) ?? createRow(entry, this.#actions);
        row.render(entry, {
          line: lines[i] ?? '',
          mysql: phrases?.get(entry.key) ?? NO_PHRASE,
          isCurrent: i === current,
          isTabStop: Math.abs(i - current) <= TAB_STOP_REACH,
          showsToggle: entry === offered,
          isExplained: entry === explained,
        });
        return [entry.key, row];
      }),
    );
    for (const [key, { root }] of before) if (!this.#rows.has(key)) root.remove();
    let next = this.root.firstChild;
    for (const { root } of this.#rows.values()) {
      if (root === next) next = root.nextSibling;
      else this.root.insertBefore(root, next);
    }
  }

  /** Scrolls only the list, because a zoomed page must stay where the user has put it. */
  reveal(index: number): void {
    const row = this.root.children[index]?.getBoundingClientRect();
    if (!row) return;
    const { top, bottom } = this.root.getBoundingClientRect();
    this.root.scrollTop += Math.min(row.top - top, Math.max(0, row.bottom - bottom));
  }

  #onKeyDown(event: KeyboardEvent): void {
    if (event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
    const row = (event.target as Element).closest('li');
    const neighbors = { ArrowUp: row?.previousElementSibling, ArrowDown: row?.nextElementSibling };
    if (event.key !== 'ArrowUp' && event.key !== 'ArrowDown') return;
    neighbors[event.key]?.querySelector('button')?.focus();
    event.preventDefault();
    event.stopPropagation();
  }
}

import { shallow } from 'zustand/vanilla/shallow';
import type { AccountEntry } from '../../../analysis/account/account.ts';
import type { MysqlAccount } from '../../../analysis/account/mysql/mysql-account.ts';
import { findUnstated, splitSentences } from '../../../analysis/account/stated-caveats.ts';
import { caveatsOfEntries } from '../../../analysis/account/words/list-lines.ts';
import { accountFeedOf } from '../../../app/account/account-feed.ts';
import { entryViewerOf } from '../../../app/account/entry-viewer.ts';
import { includeAgain, leaveOut } from '../../../app/account/leave-out.ts';
import { mysqlAccountStoreOf } from '../../../app/account/mysql-account-store.ts';
import { showCaveats, shownCaveatsOf } from '../../../app/account/shown-caveats.ts';
import { createButton, createElement, setText } from '../../../graphics/host/dom.ts';
import { comparePositions } from '../../../sim/engine/time.ts';
import type { SandboxPage } from '../sandbox-page.ts';
import styles from './account.module.css';
import { createAccountProgress } from './account-progress.ts';
import { createBranchList } from './branch-list.ts';
import { EntryList } from './entry-list.ts';
import { LINKS } from './links.ts';
import { ListAnchor } from './list-anchor.ts';

const NO_ENTRIES: readonly AccountEntry[] = [];

export const entriesOf = ({ playerHandle }: SandboxPage): readonly AccountEntry[] =>
  accountFeedOf(playerHandle).state.getState().account?.entries ?? NO_ENTRIES;

/** Calls `render` now, and whenever the account or the screen changes. Returns a function that ends this. */
export function followAccount(page: SandboxPage, render: () => void): () => void {
  const stores = [
    page.rendered,
    page.captionBox.text,
    accountFeedOf(page.playerHandle).state,
    entryViewerOf(page.playerHandle.player),
    mysqlAccountStoreOf(page.playerHandle.player),
    shownCaveatsOf(page.playerHandle.player),
  ];
  const subscriptions = stores.map((store) => store.subscribe(render));
  render();
  return () => {
    for (const unsubscribe of subscriptions) unsubscribe();
  };
}

/** “What happened”: the list of entries, and what the user can do with the whole run. */
export class AccountSection {
  readonly root = createElement('section', styles['account']);
  readonly linkRow = createElement('div', styles['links']);
  readonly progress;
  readonly anchor: ListAnchor;
  readonly #page: SandboxPage;
  readonly #list: EntryList;
  readonly #branches;
  readonly #links;
  readonly #empty = createElement(
    'p',
    styles['empty'],
    'Your actions and their results appear here.',
  );
  readonly #caveats = createElement('p', styles['caveats']);
  /** The text of the note below the entries. */
  #statedCaveats = '';
  #shown:
    | {
        readonly entries: readonly AccountEntry[];
        readonly current: number;
        readonly stated: string;
        readonly mysql: MysqlAccount | null;
      }
    | undefined;

  /** `onChoose` is called before any of the section's controls changes the picture. */
  constructor(page: SandboxPage, onChoose: () => void = () => {}) {
    const handle = page.playerHandle;
    const { player } = handle;
    const choose =
      <Choice>(apply: (choice: Choice) => unknown) =>
      (choice: Choice): void => {
        onChoose();
        apply(choice);
      };
    const { openLesson } = page;
    this.#page = page;
    this.#list = new EntryList({
      goTo: choose((entry) => {
        if (entryViewerOf(player).getState()?.show(entry)) return;
        player.pause();
        player.seek(entry.at);
      }),
      explainFailover: openLesson && (() => choose(openLesson)('failover')),
      toggle: choose((action) =>
        action.status === 'chosen' ? includeAgain(handle) : leaveOut(handle, action),
      ),
    });
    this.#branches = createBranchList(
      choose(({ id, leftAt }) =>
        player.batch(() => {
          if (player.switchToBranch(id)) player.seek(leftAt);
        }),
      ),
    );
    this.#links = LINKS.map(({ label, run, isOffered }) => ({
      isOffered,
      button: createButton(
        'link',
        choose(() => run(page)),
        label,
      ),
    }));
    this.anchor = new ListAnchor({
      list: this.#list.root,
      note: this.#caveats,
      links: this.linkRow,
      caption: page.captionBox.root,
    });
    this.progress = createAccountProgress(accountFeedOf(handle));
    this.linkRow.append(...this.#links.map(({ button }) => button), this.#branches.root);
    Object.assign(this.root, { ariaLabel: 'What happened', tabIndex: -1 });
    this.root.append(this.#empty, this.#list.root, this.#caveats, this.linkRow, this.progress.root);
  }

  render = (): void => {
    const { player } = this.#page.playerHandle;
    const screen = this.#page.rendered.getState();
    const entries = entriesOf(this.#page);
    const focused = this.root.querySelector(':focus');
    const isEmpty = entries.length === 0;
    this.#renderEntries(entries);
    this.progress.render();
    this.root.toggleAttribute('data-incomplete', !this.progress.root.hidden);
    this.#branches.render(player.branches());
    this.#empty.toggleAttribute('hidden', !isEmpty);
    const hasReplayButton = !!screen?.offersReplay;
    for (const { button, isOffered } of this.#links)
      button.toggleAttribute(
        'hidden',
        !!screen?.steps || !isOffered({ player, isEmpty, hasReplayButton }),
      );
    if (focused && (!focused.isConnected || focused.closest('[hidden]'))) this.root.focus();
    this.anchor.restore();
    showCaveats(player, 'list', this.#statedCaveats);
  };

  /** Call this when the section leaves the screen, so that the strip states its caveats again. */
  withdrawCaveats(): void {
    showCaveats(this.#page.playerHandle.player, 'list', '');
  }

  /** A summary is about all entries, so none is current. */
  #currentIndex(entries: readonly AccountEntry[]): number {
    const { isSummary, replayEntry } = this.#page.rendered.getState() ?? {};
    const { player } = this.#page.playerHandle;
    const shownKey = replayEntry ?? entryViewerOf(player).getState()?.shownKey;
    if (shownKey !== undefined) return entries.findIndex(({ key }) => key === shownKey);
    const position = player.destination();
    return isSummary ? -1 : entries.findLastIndex(({ at }) => comparePositions(at, position) <= 0);
  }

  #renderCaveats(
    entries: readonly AccountEntry[],
    stated: string,
    mysql: MysqlAccount | null,
  ): void {
    const phrases = [...(mysql?.phrases.values() ?? [])];
    const note = findUnstated(stated, [
      ...phrases.flatMap(({ caveat = '' }) => splitSentences(caveat)),
      ...caveatsOfEntries(entries),
    ]).join(' ');
    setText(this.#caveats, note);
    this.#statedCaveats = note;
  }

  #renderEntries(entries: readonly AccountEntry[]): void {
    const before = this.#shown;
    const current = this.#currentIndex(entries);
    const { captionBox, playerHandle } = this.#page;
    const stated = `${shownCaveatsOf(playerHandle.player).getState().picture} ${captionBox.text.getState()}`;
    const mysql = mysqlAccountStoreOf(playerHandle.player).getState();
    this.#shown = { entries, current, stated, mysql };
    if (shallow(before, this.#shown)) return;
    this.#list.render(entries, current, mysql?.phrases);
    this.#renderCaveats(entries, stated, mysql);
    const key = entries[current]?.key ?? '';
    const hasChanged =
      current !== before?.current ||
      entries[current]?.consequence !== before.entries[current]?.consequence ||
      mysql?.phrases.get(key)?.text !== before.mysql?.phrases.get(key)?.text;
    // An entry must not scroll away from a pointer that aims at it.
    if (!hasChanged || this.#list.root.matches(':hover')) return;
    const leftOut = entries.findIndex(({ action }) => action?.status === 'chosen');
    this.#list.reveal(current < 0 ? Math.max(0, leftOut) : current);
  }
}

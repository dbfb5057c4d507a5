import {
  type ComponentProps,
  type ReactNode,
  type RefObject,
  useLayoutEffect,
  useMemo,
  useRef,
} from 'react';
import type { AccountEntry } from '../../../analysis/account/account.ts';
import { findUnstated, splitSentences } from '../../../analysis/account/stated-caveats.ts';
import { caveatsOfEntries } from '../../../analysis/account/words/list-lines.ts';
import { accountFeedOf } from '../../../app/account/account-feed.ts';
import { entryViewerOf } from '../../../app/account/entry-viewer.ts';
import { includeAgain, leaveOut } from '../../../app/account/leave-out.ts';
import { mysqlAccountStoreOf } from '../../../app/account/mysql-account-store.ts';
import { showCaveats, shownCaveatsOf } from '../../../app/account/shown-caveats.ts';
import type { PlayerHandle } from '../../../app/player/create-player.ts';
import type { RunBranch } from '../../../app/run/run-history.ts';
import type { SandboxController } from '../../../app/sandbox/sandbox-controller.ts';
import { captionText } from '../../../app/sandbox/shown-state.ts';
import { questionFragment } from '../../../app/store/navigation/question-fragment.ts';
import { comparePositions } from '../../../sim/engine/time.ts';
import { formatCount } from '../../../text/format.ts';
import { formatClockTime } from '../../../text/time.ts';
import { passFocusToMain } from '../../frame/bar.ts';
import { flag } from '../../kit/class-names.ts';
import { useSandbox } from '../../kit/hooks/sandbox.ts';
import { useFollowed } from '../../kit/hooks/use-followed.ts';
import { useListeners } from '../../kit/hooks/use-listeners.ts';
import { LinkButton } from '../../kit/link-button.tsx';
import styles from './account.module.css';
import { type EntryActions, EntryList } from './entry-list.tsx';
import { LINKS } from './links.ts';
import { ListAnchor } from './list-anchor.ts';

const NO_ENTRIES: readonly AccountEntry[] = [];

export const entriesOf = (playing: PlayerHandle): readonly AccountEntry[] =>
  accountFeedOf(playing).state.getState().account?.entries ?? NO_ENTRIES;

/** A summary is about all entries, so none is current. */
function currentIndex({ state, playing }: SandboxController): number {
  const { isSummary, replayEntry } = state.getState().screen ?? {};
  const [{ player }, entries] = [playing, entriesOf(playing)];
  const shownKey = replayEntry ?? entryViewerOf(player).getState()?.shownKey;
  if (shownKey !== undefined) return entries.findIndex(({ key }) => key === shownKey);
  const position = player.destination();
  return isSummary ? -1 : entries.findLastIndex(({ at }) => comparePositions(at, position) <= 0);
}

function useAccount(sandbox: SandboxController) {
  const { state, playing } = sandbox;
  const { player } = playing;
  const feed = accountFeedOf(playing).state;
  const [mysql, caveats] = [mysqlAccountStoreOf(player), shownCaveatsOf(player)];
  const sources = [state, feed, mysql, caveats, entryViewerOf(player)];
  const links = useFollowed(sources, () => {
    const { steps, offersReplay = false, isSummary = false } = state.getState().screen ?? {};
    const isEmpty = entriesOf(playing).length === 0;
    const list = { player, isEmpty, hasReplayButton: offersReplay, isSummary };
    return steps ? [] : LINKS.filter(({ isOffered }) => isOffered(list));
  });
  const account = useFollowed(sources, () => {
    const { progress, isStopped, fault } = feed.getState();
    return {
      entries: entriesOf(playing),
      current: currentIndex(sandbox),
      stated: `${caveats.getState().picture} ${captionText(state.getState())}`,
      phrases: mysql.getState()?.phrases,
      branches: player.branches(),
      isIncomplete: progress !== null || isStopped || !!fault,
    };
  });
  const note = findUnstated(account.stated, [
    ...[...(account.phrases?.values() ?? [])].flatMap(({ caveat = '' }) => splitSentences(caveat)),
    ...caveatsOfEntries(account.entries),
  ]).join(' ');
  // The strip leaves out the caveats that this note states.
  useLayoutEffect(() => showCaveats(player, 'list', note), [player, note]);
  useLayoutEffect(() => () => showCaveats(player, 'list', ''), [player]);
  return { ...account, links, note };
}

function createActions({ playing, app }: SandboxController, onChoose?: () => void) {
  const { player, director } = playing;
  const choose = (key: string): AccountEntry | undefined => {
    onChoose?.();
    return entriesOf(playing).find((entry) => entry.key === key);
  };
  return {
    goTo(key) {
      const entry = choose(key);
      if (entry && !entryViewerOf(player).getState()?.show(entry)) director.pauseAt(entry.at);
    },
    toggle(key) {
      const action = choose(key)?.action;
      if (action)
        void (action.status === 'chosen' ? includeAgain(playing) : leaveOut(playing, action));
    },
    explainFailover:
      app &&
      (() => {
        onChoose?.();
        app.openLink(questionFragment('failover'));
      }),
  } satisfies EntryActions;
}

/** Returns the section's ref. It keeps the focus and the hovered entry in place while its content changes. */
function useSteadySection(list: RefObject<HTMLElement | null>) {
  const root = useRef<HTMLElement>(null);
  const anchor = useRef<ListAnchor>(null);
  useListeners(list, (entries, signal) => {
    anchor.current = new ListAnchor(entries, signal);
  });
  useLayoutEffect(() => passFocusToMain(root.current), []);
  const focused = root.current?.querySelector(':focus');
  useLayoutEffect(() => {
    if (focused && (!focused.isConnected || focused.closest('[hidden]'))) root.current?.focus();
    anchor.current?.restore();
  });
  return root;
}

interface AccountSectionProps extends Omit<ComponentProps<'section'>, 'ref'> {
  /** Called before any of the section's controls changes the picture. It must keep its identity. */
  readonly onChoose?: () => void;
  readonly lastLink?: ReactNode;
}

/** “What happened”: the list of entries, and what the user can do with the whole run. */
export function AccountSection({ onChoose, lastLink, children, ...rest }: AccountSectionProps) {
  const sandbox = useSandbox();
  const { player, director } = sandbox.playing;
  const { entries, current, phrases, branches, isIncomplete, links, note } = useAccount(sandbox);
  const actions = useMemo(() => createActions(sandbox, onChoose), [sandbox, onChoose]);
  const list = useRef<HTMLOListElement>(null);
  const root = useSteadySection(list);
  const switchTo = ({ id, leftAt }: RunBranch): void => {
    onChoose?.();
    player.batch(() => {
      if (player.switchToBranch(id)) director.seek(leftAt);
    });
  };
  return (
    <section
      ref={root}
      className={styles['account']}
      aria-label="What happened"
      tabIndex={-1}
      data-incomplete={flag(isIncomplete)}
      {...rest}
    >
      <p className={styles['empty']} hidden={entries.length > 0}>
        Your actions and their results appear here.
      </p>
      <EntryList ref={list} {...{ entries, current, phrases, actions }} />
      <p className={styles['caveats']}>{note}</p>
      <div className={styles['links']}>
        {links.map(({ label, run }) => (
          <LinkButton
            key={label}
            onClick={() => {
              onChoose?.();
              run(sandbox);
            }}
          >
            {label}
          </LinkButton>
        ))}
        <BranchList branches={branches} switchTo={switchTo} />
        {lastLink}
      </div>
      {children}
    </section>
  );
}

interface BranchListProps {
  readonly branches: readonly RunBranch[];
  switchTo(branch: RunBranch): void;
}

/** Lists the runs that the user left by acting in their past. */
const BranchList = ({ branches, switchTo }: BranchListProps) =>
  branches.length === 0 ? null : (
    <details className={styles['branches']}>
      <summary className="link">
        {formatCount(branches.length, 'other branch', 'other branches')}
      </summary>
      <ul>
        {branches.map((branch) => (
          <li key={branch.id}>
            <LinkButton onClick={() => switchTo(branch)}>{`Switch to: ${branch.title}`}</LinkButton>
            {` left at ${formatClockTime(branch.leftAt.timeUs)}`}
          </li>
        ))}
      </ul>
    </details>
  );

/** Finds and records the excerpts that Space-time shows for the entries of “What happened”. */
import type { Excerpt } from '../../analysis/spacetime/excerpt/excerpt.ts';
import { recordExcerpt } from '../../analysis/spacetime/excerpt/record-excerpt.ts';
import { hasExcerpt, type Replay } from '../../analysis/spacetime/excerpt/scope.ts';
import { findExcerptEnd } from '../../analysis/spacetime/excerpt/subject.ts';
import { endOfInstant, type Micros } from '../../sim/engine/time.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import type { ReadonlyPlayer } from '../run/run-player.ts';
import type { AppStore } from '../store/app-store.ts';
import { DEFAULT_VIEW_ZOOM } from '../store/ui-state.ts';
import { type AccountFeed, accountFeedOf } from './account-feed.ts';
import type { ProgressTask } from './task-queue.ts';

/** An entry is shown at one moment of one run, so any step, seek or act returns to all messages. */
const momentOf = (player: ReadonlyPlayer): string =>
  `@${player.destination().timeUs}/${player.run().interventions.length}`;

export const shownEntryKey = (
  player: ReadonlyPlayer,
  chosen: string | undefined,
): string | undefined =>
  chosen?.endsWith(momentOf(player)) ? chosen.slice(0, chosen.lastIndexOf('@')) : undefined;

function* asTask<T>(
  work: Replay<T>,
  toUs: Micros,
  isWanted: () => boolean,
): ProgressTask<T | null> {
  for (let step = work.next(); isWanted(); step = work.next()) {
    if (step.done) return step.value;
    yield Math.min(1, step.value / (toUs + 1));
  }
  return null;
}

/** Seeks to the end of an entry's span, and shows its excerpt. */
export async function showExcerpt(
  playing: PlayerHandle,
  store: AppStore,
  key: string,
): Promise<void> {
  const [{ player, director }, feed] = [playing, accountFeedOf(playing)];
  director.pause();
  // During playback, the list trails the run.
  const account = await feed.reach(player.edge());
  const entry = account?.entries.find((each) => each.key === key);
  if (!account || !entry) return;
  const [jump, { screen }] = [player.lastJump(), store.getState()];
  const isWanted = () =>
    player.lastJump() === jump && !player.isPlaying() && store.getState().screen === screen;
  const search = findExcerptEnd({ source: player, account, entry });
  const toUs = await feed.runTask(asTask(search, entry.span.toUs, isWanted));
  if (toUs === null) return;
  player.batch(() => {
    director.seek(endOfInstant(toUs));
    store.getState().setFocusGroup(null);
    store.setState({ viewZoom: { ...DEFAULT_VIEW_ZOOM, entry: key + momentOf(player) } });
  });
}

export async function loadExcerpt(
  player: ReadonlyPlayer,
  feed: AccountFeed,
  { key, group }: { readonly key: string; readonly group: number | null },
  isWanted: () => boolean,
): Promise<Excerpt | null> {
  while (player.state() === 'seeking') await player.settled();
  if (!isWanted()) return null;
  const [toUs, { own }] = [player.position().timeUs, player.writes()];
  // The account ends here, so that a link shows the same however far its sender had played.
  const account = await feed.reach(player.position());
  const entry = account?.entries.find((each) => each.key === key);
  if (!account || !entry || !hasExcerpt(entry)) return null;
  const work = recordExcerpt({ source: player, account, entry, toUs }, own, group);
  return feed.runTask(asTask(work, toUs, isWanted));
}

import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { AuroraNote } from '../../sim/aurora/notes/notes.ts';
import type { Micros } from '../../sim/engine/time.ts';
import { runningReplicas } from '../../status/components/nodes.ts';
import { arrive } from '../director/traveler.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { findRowUncachedOnReplica } from '../selectors/uncached-row.ts';
import { isClusterDiagramVisible } from '../store/ui-state.ts';
import { performActWithToast } from './acts.ts';
import type { CommandContext, CommandSpec } from './command.ts';

type PageNote = Extract<AuroraNote, { readonly type: `page-${string}` }>;
type PageRequestedNote = Extract<AuroraNote, { readonly type: 'page-requested' }>;

/**
 * The stages of a page read, each with the note that ends it and its playback rate. The middle
 * stage is slower because applying a redo record takes a few microseconds, while a message takes a
 * few hundred.
 */
const PLAYBACK_STAGES: readonly (readonly [until: PageNote['type'], rateUs: Micros])[] = [
  ['page-base', 100],
  ['page-answered', 5],
  ['page-admitted', 100],
];
/** The maximum simulated time to wait for each stage, in case the page never arrives. */
const STAGE_TIMEOUT_US = 5_000;

const findPageRequest = ({ notes }: AuroraEvent): PageRequestedNote | undefined =>
  notes.find((note) => note.type === 'page-requested');

/**
 * Returns true if a replica has a modified page to fetch from storage, or else the reason why the
 * command is disabled.
 */
function checkUncachedPage(player: RunPlayer): true | string {
  if (findRowUncachedOnReplica(player)) return true;
  return runningReplicas(player.view()).length > 0
    ? 'The replica has no modified page to fetch from storage yet. Run some writes first.'
    : 'No read replica is available.';
}

/**
 * Plays until an event matches the predicate. Resolves to false on timeout or if the user
 * interrupts playback.
 */
function playUntil(
  player: RunPlayer,
  predicate: (event: AuroraEvent) => boolean,
): Promise<boolean> {
  const untilUs = player.position().timeUs + STAGE_TIMEOUT_US;
  let hasMatched = false;
  const observe = (event: AuroraEvent): boolean => {
    hasMatched ||= predicate(event);
    return hasMatched;
  };
  player.playUntil({ matches: observe, deadlineUs: () => untilUs, onTimeout: () => {} });
  return new Promise((resolve) => {
    const unsubscribe = player.subscribe(() => {
      if (player.isWaiting()) return;
      unsubscribe();
      resolve(hasMatched);
    });
  });
}

/** Jumps to the next page request, then plays slowly until the page arrives. */
async function playPageReconstruction(player: RunPlayer): Promise<void> {
  player.stepTo((event) => findPageRequest(event) !== undefined);
  if (!(await player.settled())) return;
  arrive(player);
  const last = player.eventAt(player.count());
  const request = last && findPageRequest(last);
  if (!request) return;
  const originalRateUs = player.rateUs();
  let appliedRateUs = originalRateUs;
  // If the user changes the speed during playback, stop overriding it.
  const setRate = (rateUs: Micros): void => {
    if (player.rateUs() !== appliedRateUs) return;
    player.setRate(rateUs);
    appliedRateUs = rateUs;
  };
  for (const [until, rateUs] of PLAYBACK_STAGES) {
    setRate(rateUs);
    const isNext = (note: AuroraNote): boolean =>
      note.type === until && note.page === request.page && note.instance === request.instance;
    if (!(await playUntil(player, ({ notes }) => notes.some(isNext)))) break;
  }
  setRate(originalRateUs);
}

/**
 * Reads a row that is not in a replica's cache, to show how a storage node reconstructs the page.
 */
export const pageReconstructionCommand = ({ player, store }: CommandContext): CommandSpec => ({
  id: 'page-from-log',
  title: () => 'Watch a page being reconstructed',
  enabled: () => checkUncachedPage(player),
  run: async () => {
    const row = findRowUncachedOnReplica(player);
    if (!row) return;
    const { setAsTable, setHidesTools, setTab } = store.getState();
    setHidesTools(false);
    if (!isClusterDiagramVisible(store.getState())) {
      setTab('cluster');
      setAsTable(false);
    }
    const run = player.run();
    performActWithToast(player, store, row.readAct);
    if (player.run() !== run && (await player.settled())) await playPageReconstruction(player);
  },
});

/**
 * Opens Compare with a read replica on each side. The first screen, the story, Contents and Search
 * all lead here.
 *
 * It uses the first of these runs that can show that picture: the sandbox's open run, the reader's
 * 10 GB experiment, and a new run. Back returns to the previous screen, and Undo to a replaced run.
 */

import { ADD_PAIRED_REPLICA } from '../../scenario/acts/click-action.ts';
import { whyActIsNoOp } from '../../scenario/acts/preconditions.ts';
import { findPairedAddition } from '../../scenario/compare/paired-replica.ts';
import { createHomeRun, HOME_START_POSITION } from '../../scenario/home-run.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { endOfInstant, type Micros, seconds } from '../../sim/engine/time.ts';
import { blocksWrites } from '../../status/cluster/condition.ts';
import type { AppServices } from '../app.ts';
import { type DatabaseSize, databaseSizeOf } from '../run/database-size.ts';
import { hasActsAhead } from '../run/opened-after-acts.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { startOverWith } from '../run/start-over.ts';
import { diagnosePlayer } from '../selectors/diagnosis.ts';
import { isSandboxScreen } from '../store/navigation/screen.ts';
import { hasNoWriteToFollow } from './followed-write.ts';

type Deps = Pick<AppServices, 'player' | 'playing' | 'store' | 'links' | 'sizes' | 'commands'>;

/** This long after the launch, Aurora's replica has answered reads, and MySQL's copy has visibly begun. */
const AFTER_LAUNCH_US = seconds(2);

/** The run is `ready` at the picture, the reader has `stopped` a seek, or the run cannot show it. */
type Outcome = 'ready' | 'stopped' | { readonly obstacle: string };

const NEEDS_ARCS = 'Compare draws this run as messages, without the clusters.';

const pictureTimeOf = ({ at, act }: Intervention): Micros =>
  at.timeUs + (('launchUs' in act && act.launchUs) || 0) + AFTER_LAUNCH_US;

/** Never rewinds, because the reader's next action would then replace their later ones. */
function advanceTo(player: RunPlayer, timeUs: Micros): Promise<boolean> {
  if (player.destination().timeUs <= timeUs) player.seek(endOfInstant(timeUs));
  return player.settled();
}

/** Returns why the replicas cannot be added at the playhead, or would not open there. */
function whyCannotAdd(player: RunPlayer): string | null {
  const [run, addition] = [player.run(), { at: player.position(), act: ADD_PAIRED_REPLICA }];
  if (player.isAtActLimit()) return 'The run has no room for another action.';
  if (hasNoWriteToFollow(player)) return NEEDS_ARCS;
  const refusal = whyActIsNoOp(() => player.view(), ADD_PAIRED_REPLICA);
  if (refusal) return refusal;
  if (blocksWrites(diagnosePlayer(player))) return 'Writes have stopped.';
  return findPairedAddition({ ...run, interventions: [...run.interventions, addition] })
    ? null
    : 'MySQL cannot get a replica in this scenario.';
}

/** Adds the replicas after the run's last action, which would otherwise be dropped. */
async function addReplicas(player: RunPlayer): Promise<Outcome> {
  if (player.view().groups.length > 1)
    return { obstacle: 'Only a 10 GB database has both replicas.' };
  const last = player.run().interventions.at(-1);
  if (last && hasActsAhead(player) && !(await advanceTo(player, last.at.timeUs))) return 'stopped';
  const obstacle = whyCannotAdd(player);
  if (obstacle) return { obstacle };
  player.interveneAll([{ at: player.position(), act: ADD_PAIRED_REPLICA }], player.position());
  return prepareOpenRun(player);
}

async function prepareOpenRun(player: RunPlayer): Promise<Outcome> {
  const pair = findPairedAddition(player.run());
  if (!pair) return addReplicas(player);
  if (!(await advanceTo(player, pictureTimeOf(pair.addition)))) return 'stopped';
  return hasNoWriteToFollow(player) ? { obstacle: NEEDS_ARCS } : 'ready';
}

const isInSandbox = ({ store }: Deps): boolean => isSandboxScreen(store.getState().screen);

const shownSize = (deps: Deps): DatabaseSize | null =>
  isInSandbox(deps) ? databaseSizeOf(deps.player.run()) : null;

/** A seek ends playback, so this resumes it at the picture. */
async function prepareAndResume(player: RunPlayer): Promise<Outcome> {
  const plays = player.isPlaying() && !player.isWaiting();
  const outcome = await prepareOpenRun(player);
  if (plays && outcome !== 'stopped') player.play();
  return outcome;
}

/** Tries the open run, and then the 10 GB experiment. */
async function prepareReadersRun(deps: Deps): Promise<Outcome> {
  const { player, store, sizes } = deps;
  const outcome = isInSandbox(deps) ? await prepareAndResume(player) : undefined;
  const size = shownSize(deps);
  if (outcome && (typeof outcome === 'string' || size === '10 GB')) return outcome;
  await sizes.open('10 GB');
  if (!(await player.settled()) || shownSize(deps) !== '10 GB') return 'stopped';
  // The switch itself says how to return to an experiment at 1 TB.
  if (outcome && !size)
    store
      .getState()
      .toast(`${outcome.obstacle} This is another cluster, and Back returns to yours.`);
  return prepareAndResume(player);
}

/** Brings a run to the picture's moment. */
async function prepareAnyRun(deps: Deps): Promise<Outcome> {
  const { player, store } = deps;
  const outcome = await prepareReadersRun(deps);
  if (typeof outcome === 'string') return outcome;
  const interventions = [{ at: HOME_START_POSITION, act: ADD_PAIRED_REPLICA }];
  startOverWith(player, { ...createHomeRun(), interventions }, HOME_START_POSITION);
  const notice = `${outcome.obstacle} This is a new run, and Undo returns to yours.`;
  store.getState().toast(notice, { action: 'undo' });
  return prepareAndResume(player);
}

export async function openReplicaComparison(deps: Deps): Promise<void> {
  const { player, playing, store, links, commands } = deps;
  // The screens and runs on the way get no entries in the browser's history.
  const resumeUrlUpdates = links.suspendUrlUpdates();
  try {
    const run = player.run();
    playing.director.endReplay();
    playing.stepper.stop();
    if (!(await player.settled()) || (await prepareAnyRun(deps)) !== 'ready') return;
    if (player.run() !== run) links.addressBar.requestEntry();
    const { hidesTools, setTab, select, setAsTable } = store.getState();
    if (hidesTools) commands.find(({ id }) => id === 'simple')?.run();
    // A selected transaction or the table would replace the two clusters.
    select(null);
    setAsTable(false);
    setTab('compare');
  } finally {
    resumeUrlUpdates();
  }
}

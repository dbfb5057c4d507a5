/** The actions beside the two clusters. Each only adds to the run or moves the playhead. */

import { findIdleUs } from '../../../../../analysis/two-clusters/mysql-course.ts';
import { justAfter, RUN_UP_US } from '../../../../../analysis/two-clusters/race.ts';
import type { AppServices } from '../../../../../app/app.ts';
import { switchExperiment } from '../../../../../app/experiments/switch-experiment.ts';
import { mirroredRunOf } from '../../../../../app/run/mysql-run.ts';
import { sendWord, wordInRun } from '../../../../../app/stepping/send-word.ts';
import {
  followsOwnStatement,
  lastTypedAct,
} from '../../../../../app/store/own-statement-choice.ts';
import type { ViewAction } from '../../../../../app/store/ui-state.ts';
import { endOfInstant, type Micros, millis } from '../../../../../sim/engine/time.ts';
import { DEFAULT_WORD, quoteWord } from '../../../../../text/word.ts';
import type { BothClusters } from './reader.ts';

type Services = Pick<AppServices, 'player' | 'playing' | 'store' | 'ownStatement'>;

/** Even a slow disk's hops are shown in motion. */
const MAX_ANIMATED_US = millis(30);
const STEP_MS = 1_600;

/** After a reload, the field is empty, and only the run has the reader's word. */
function wordToRace({ player, word }: Services['playing']): string {
  const typed = word.getState();
  return typed === DEFAULT_WORD ? (wordInRun(player.run()) ?? typed) : typed;
}

async function startRace({ player, playing, store }: Services): Promise<void> {
  // A word that queued behind an earlier commit would make MySQL seem slower than it is.
  const { timeline, isCaughtUp } = mirroredRunOf(playing);
  const idleUs = timeline && isCaughtUp ? findIdleUs(timeline.kernel.fork([])) : null;
  if (idleUs !== null) {
    player.seek(endOfInstant(justAfter(idleUs)));
    if (!(await player.settled())) return;
  }
  if ((await sendWord(player, wordToRace(playing), null)) === 'none')
    store.getState().toast('No row can take your word now.', { tone: 'problem' });
}

async function goToNextStop({ player }: Services, stops: readonly Micros[]): Promise<void> {
  if (player.state() === 'stepping') return player.finishStep();
  const toUs = stops.find((us) => us > player.shownUs());
  if (toUs === undefined) return;
  if (toUs - player.shownUs() > MAX_ANIMATED_US) {
    player.seek(endOfInstant(toUs - RUN_UP_US));
    if (!(await player.settled())) return;
  }
  player.stepTo(endOfInstant(toUs), STEP_MS);
}

export function mainAction(services: Services, { race }: BothClusters): ViewAction {
  const { player, playing } = services;
  return race?.stops.some((us) => us > player.shownUs())
    ? { label: 'Next step', run: () => goToNextStop(services, race.stops) }
    : {
        label: `Race ${quoteWord(wordToRace(playing))} on both`,
        run: () => startRace(services),
      };
}

export function previousAction(
  { player }: Pick<Services, 'player'>,
  { race }: BothClusters,
): ViewAction | null {
  const findStop = () => race?.stops.findLast((us) => us < player.shownUs());
  const stopUs = findStop();
  if (stopUs === undefined) return null;
  return { label: 'Previous step', run: () => player.seek(endOfInstant(findStop() ?? stopUs)) };
}

export function otherActions(
  { player, store, ownStatement }: Services,
  both: BothClusters,
): readonly ViewAction[] {
  const actions: ViewAction[] = [];
  const { race, resumption, model } = both;
  const previous = previousAction({ player }, both);
  if (resumption)
    actions.push({
      label: resumption.isTakeover ? 'Skip to MySQL’s takeover' : 'Skip until MySQL resumes',
      run: () => player.seek(endOfInstant(justAfter(resumption.atUs))),
    });
  if (previous) actions.push(previous);

  if (model.mysql.replayed !== null && model.caveat)
    actions.push({
      label: 'Recovery under load, in the Lab',
      run() {
        switchExperiment(store, 'recovery');
        store.getState().setTab('lab');
      },
    });
  else if (
    (!race || race.isTyped) &&
    !resumption &&
    followsOwnStatement(store.getState()) &&
    ownStatement.current()
  )
    actions.push({
      label: 'Follow the workload',
      run: () => store.getState().leaveStatement(lastTypedAct(player.run().interventions)),
    });
  return actions;
}

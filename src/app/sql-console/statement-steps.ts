/** Rewinds to a statement of the SQL tab in order to step through it, and returns to its result. */

import { positionOf } from '../../analysis/events/step.ts';
import { maxDeliveryUs } from '../../analysis/requests/slowdown.ts';
import type { Run } from '../../scenario/run.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { isConsoleSession } from '../../sim/database/statements/connections.ts';
import type { Statement } from '../../sim/database/statements/statement.ts';
import { comparePositions, endOfInstant, type Position } from '../../sim/engine/time.ts';
import type { PlayerHandle } from '../player/create-player.ts';
import type { RunPlayer } from '../run/run-player.ts';
import { formatRequests } from '../stepper/step-selection.ts';
import { isSteppable } from '../stepper/steppable.ts';
import type { AppStore } from '../store/app-store.ts';
import { SQL_SCREEN } from '../store/navigation/screen.ts';
import { findStatement, statementIn } from '../tracing/find-statement.ts';
import { answerNow } from './answer-now.ts';

export interface StatementStepsDeps
  extends Pick<PlayerHandle, 'player' | 'stepSelection' | 'stepper'> {
  readonly store: AppStore;
}

/** Where the user was before stepping. A link does not store this. */
const departures = new WeakMap<RunPlayer, { run: Run; at: Position }>();

/** In a slow cluster, a statement can be shown as waiting while it is still on its way. */
function findUpcomingArrival(player: RunPlayer, { act }: Intervention): AuroraEvent | null {
  const wanted = act.op === 'sql' && act.statements.find(isSteppable);
  const fork = player.inspect((world) =>
    world.fork(player.run().interventions.slice(world.applied)),
  );
  for (const event of fork.runUntil(fork.position.timeUs + maxDeliveryUs(fork)))
    if (wanted && statementIn(event) === wanted) return event;
  return null;
}

/** Finds the first statement with steps. A write that logs nothing yields to the first that does. */
function findArrival(player: RunPlayer, intervention: Intervention): AuroraEvent | null {
  const { act } = intervention;
  const first = findStatement(player, intervention, isSteppable);
  if (!first || act.op !== 'sql' || statementIn(first)?.kind === 'select') return first;
  let current: Statement | undefined;
  for (let count = first.count; count <= player.cachedRange().to; count++) {
    const event = player.eventAt(count);
    if (event?.envelope.type === 'QUERY' && event.envelope.message.session === act.session)
      current = statementIn(event);
    if (!current || !act.statements.includes(current)) break;
    const logs = event?.notes.some(
      (note) => note.type === 'mtr-closed' && note.session === act.session,
    );
    if (logs && isSteppable(current))
      return findStatement(player, intervention, (each) => each === current);
  }
  return first;
}

/** Opens the stepper at the arrival of one of an act's statements. */
export function stepThroughStatement(
  { player, store, stepSelection }: StatementStepsDeps,
  intervention: Intervention,
): void {
  const { toast } = store.getState();
  if (!player.run().interventions.includes(intervention)) return;
  const arrival = findArrival(player, intervention) ?? findUpcomingArrival(player, intervention);
  if (!arrival) {
    toast('This statement has not been sent to the database, so it has no steps.');
    return;
  }
  departures.set(player, { run: player.run(), at: player.destination() });
  // In one batch, the history entry of the results keeps its position.
  player.batch(() => {
    player.pause();
    player.seek(positionOf(arrival));
    stepSelection.setState(formatRequests([{ kind: 'statement', count: arrival.count }]));
  });
}

/** Moves past the user's last statement and its reply, so that a new one does not replace any. */
async function seekToResults({ player, stepSelection }: StatementStepsDeps): Promise<void> {
  const [run, departure] = [player.run(), departures.get(player)];
  const last = run.interventions.findLast(
    ({ act }) => act.op === 'sql' && isConsoleSession(act.session),
  );
  const ends = [
    player.position(),
    last ? endOfInstant(last.at.timeUs) : [],
    departure?.run === run ? departure.at : [],
  ];
  player.seek(ends.flat().reduce((a, b) => (comparePositions(a, b) < 0 ? b : a)));
  await answerNow({ player, stepper: { isActive: () => stepSelection.getState() !== null } });
}

/** Ends stepping, and shows the results. */
export async function returnToSql(deps: StatementStepsDeps): Promise<void> {
  const { player, store, stepper } = deps;
  const { hidesTools, navigate, showPanel } = store.getState();
  if (!stepper.leadsToSql()) return;
  player.pause();
  // A link can show the steps without the tools.
  if (hidesTools) navigate({ type: 'OPEN', screen: SQL_SCREEN });
  stepper.stop();
  showPanel('sql');
  await seekToResults(deps);
}

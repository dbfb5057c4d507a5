/** Leads from a result in the SQL panel or in “Try your own” to the stepper, and back. */

import { positionOf } from '../../analysis/history/step.ts';
import type { Run } from '../../scenario/run.ts';
import type { Intervention } from '../../sim/aurora/intervention.ts';
import { isConsoleSession } from '../../sim/database/statements/connections.ts';
import { comparePositions, endOfInstant, type Position } from '../../sim/engine/time.ts';
import { answerNow } from '../replies/answer-now.ts';
import type { RunPlayer } from '../run/run-player.ts';
import type { LazyStepper } from '../stepping/lazy-stepper.ts';
import { formatRequests, type SqlPlace, type StepSelection } from '../stepping/step-selection.ts';
import { isSteppable } from '../stepping/steppable.ts';
import type { AppStore } from '../store/app-store.ts';
import { FIRST_SCREEN, lessonScreen } from '../store/navigation/screen.ts';
import type { ViewTab } from '../store/views.ts';
import { findStatement } from '../tracing/find-statement.ts';
import type { QuestionController } from './question-controller.ts';

export interface StatementStepsDeps {
  readonly player: RunPlayer;
  readonly store: AppStore;
  readonly stepSelection: StepSelection;
  readonly stepper: LazyStepper;
  readonly questions: QuestionController;
}

/** Where the user was before stepping. A link does not store this. */
const departures = new WeakMap<RunPlayer, { run: Run; at: Position; view: ViewTab }>();

/** Opens the stepper at the arrival of an act's first statement that has steps. */
export async function stepThroughStatement(
  { player, store, stepSelection, questions }: StatementStepsDeps,
  intervention: Intervention,
): Promise<void> {
  const { load, toast } = store.getState();
  if ((await load(questions.load('copies'))) === undefined) return;
  if (!player.run().interventions.includes(intervention)) return;
  const arrival = findStatement(player, intervention, isSteppable);
  if (!arrival)
    return toast('This statement has not been sent to the database, so it has no steps.');
  const { isSimpleView, tab: view } = store.getState();
  departures.set(player, { run: player.run(), at: player.destination(), view });
  const kind: SqlPlace = isSimpleView ? 'sandbox' : 'console';
  // The screen changes first, so that the history entry of the results keeps its position.
  player.batch(() => {
    questions.resume(FIRST_SCREEN, null);
    player.pause();
    player.seek(positionOf(arrival));
    stepSelection.setState(formatRequests([{ kind, count: arrival.count }]));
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

/** Leaves the stepper for the screen on which the statement was typed. */
export async function returnToSql(deps: StatementStepsDeps, place: SqlPlace): Promise<void> {
  const { player, store, stepSelection, questions } = deps;
  const step = stepSelection.getState();
  const question = place === 'sandbox' ? await store.getState().load(questions.load('own')) : null;
  if (question === undefined || stepSelection.getState() !== step) return;
  player.pause();
  const view = departures.get(player)?.view ?? 'cluster';
  questions.resume(question ? lessonScreen('own') : { kind: 'workbench', view }, question);
  if (!question) store.getState().showPanel('sql');
  await seekToResults(deps);
}

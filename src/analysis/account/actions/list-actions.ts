/** Turns a run's acts into the actions that a reader would count. */

import { deepEqual } from '../../../base/json-values.ts';
import { memoize } from '../../../base/memoize.ts';
import { allActsOf, type MarkedAct } from '../../../scenario/acts/left-out.ts';
import { writtenWords } from '../../../scenario/acts/written-words.ts';
import { burstLengthUs, isBurst } from '../../../scenario/compare/burst.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act, Intervention } from '../../../sim/aurora/intervention.ts';
import { printStatement } from '../../../sim/database/statements/print-statement.ts';
import { comparePositions } from '../../../sim/engine/time.ts';
import type { RunAction } from './action.ts';

type Words = ReadonlyMap<Intervention, string>;

/** Two kills and restarts of a node are still an experiment whose steps matter. */
const MIN_FOLDED_TOGGLES = 6;

/** True for an act that only sends a request, and leaves the machines as they are. */
export const isRequest = ({ op }: Act): boolean =>
  op === 'sql' || op === 'write' || op === 'read' || op === 'records';

/** True for a SELECT of one row in the form that the stepper generates. */
function isGeneratedLookup(act: Act): boolean {
  if (act.op !== 'sql') return false;
  const [first] = act.statements;
  return (
    first?.kind === 'select' &&
    first.columns === 'all' &&
    first.where.length === 1 &&
    act.text === printStatement(first)
  );
}

/** Omits the stepper's own acts: it reserves a row before a write, and reads the row back after it. */
export function withoutBookkeeping(all: readonly Intervention[]): readonly Intervention[] {
  // Typed SQL can have the same text, so a lookup is the stepper's only if it follows the stepper's write.
  let followsStepper = false;
  return all.filter(({ act }, index) => {
    if (act.op === 'reserve-row' || (followsStepper && isGeneratedLookup(act))) return false;
    if (act.op === 'sql') followsStepper = all[index - 1]?.act.op === 'reserve-row';
    return true;
  });
}

/** Names what an act turns on or off, or returns null if it is not a switch. */
function switchOf(act: Act): string | null {
  if (act.op === 'crash' || act.op === 'restore') return act.target;
  if (act.op === 'crash-zone' || act.op === 'restore-zone') return act.az;
  return 'on' in act ? JSON.stringify({ ...act, on: null }) : null;
}

/** An import sends its rows without text, so that the console's history does not list them. */
export const isImportedRows = (act: Act): boolean =>
  act.op === 'sql' && act.text === '' && act.statements.every(({ kind }) => kind === 'insert');

const canBelongToImport = (act: Act): boolean =>
  isImportedRows(act) ||
  (act.op === 'sql' && act.statements.every(({ kind }) => /^(create|drop|alter|use)/.test(kind)));

/** A partition blocks one direction, so a full one takes two acts. */
const isReverse = ({ at, act }: Intervention, next: Intervention | undefined): boolean =>
  act.op === 'partition' &&
  next?.at.timeUs === at.timeUs &&
  deepEqual(next.act, { ...act, from: act.to, to: act.from });

/** True if `next` is a word that was sent as the burst ended. */
function endsBurst(
  { at, act }: Intervention,
  next: Intervention | undefined,
  words: Words,
): boolean {
  if (!isBurst(act) || !next || !words.has(next)) return false;
  return next.at.timeUs - at.timeUs <= 2 * burstLengthUs(act);
}

/** Returns how many acts, from `start` on, make up one action. */
function countFolded(all: readonly Intervention[], start: number, first: Intervention): number {
  const streak = (belongs: (each: Intervention) => boolean): readonly Intervention[] => {
    let end = start;
    for (let next = all[end]; next && belongs(next); next = all[end]) end++;
    return all.slice(start, end);
  };
  const equalsExcept = (act: Act, fields: object): boolean =>
    act.op === first.act.op && deepEqual({ ...act, ...fields }, { ...first.act, ...fields });
  const name = switchOf(first.act);
  const toggles = name === null ? 0 : streak(({ act }) => switchOf(act) === name).length;
  const repeats = streak(({ act }) => equalsExcept(act, { sentUs: 0, count: 0 }));
  // Clicks on a paused run share their time, but not their position.
  const bulk = streak(
    ({ at, act }) => comparePositions(at, first.at) === 0 && equalsExcept(act, { target: '' }),
  );
  const script = streak(({ act }) => canBelongToImport(act));
  // The links that predate `launchUs` keep the numbers of their actions.
  const additions = streak(({ act }) => act.op === 'add-instance' && act.launchUs !== undefined);
  return Math.max(
    additions.length,
    toggles >= MIN_FOLDED_TOGGLES ? toggles : 1,
    isReverse(first, all[start + 1]) ? 2 : 1,
    repeats.length,
    bulk.length,
    script.findLastIndex(({ act }) => isImportedRows(act)) + 1,
  );
}

function statusOf(acts: readonly MarkedAct[]): RunAction['status'] {
  const reasons = acts.map(({ reason }) => reason ?? 'applied');
  const order = ['chosen', 'applied', 'opposite'] as const;
  return order.find((status) => reasons.includes(status)) ?? 'inapplicable';
}

/** Returns the run's actions in order, including those that are left out or still ahead. */
export const listActions = memoize((run: Run): readonly RunAction[] => {
  const all = withoutBookkeeping(allActsOf(run));
  const words = new Map(writtenWords(allActsOf(run)).map(({ update, word }) => [update, word]));
  const actions: RunAction[] = [];
  for (let start = 0, first = all[0]; first; first = all[start]) {
    const hasWord = endsBurst(first, all[start + 1], words);
    const interventions = all.slice(start, start + (hasWord ? 2 : countFolded(all, start, first)));
    const word = words.get(interventions[Number(hasWord)] ?? first);
    actions.push({
      number: actions.length + 1,
      interventions,
      status: statusOf(interventions),
      ...(word && { word }),
    });
    start += interventions.length;
  }
  return actions;
});

export const appliedActions = (run: Run): readonly RunAction[] =>
  listActions(run).filter(({ status }) => status === 'applied');

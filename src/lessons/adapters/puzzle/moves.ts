/** The moves and the solution that a puzzle's screen offers. Time stands still after a click, unless its effect takes time. */

import { deepEqual } from '../../../base/json-values.ts';
import {
  type Action,
  disabledAction,
  enabledAction,
  notRunningReason,
} from '../../../scenario/acts/act-definition.ts';
import { dropNextAction } from '../../../scenario/acts/network.ts';
import {
  insertOrderStatement,
  sqlAct,
  userSessionId,
} from '../../../scenario/demonstrations/demonstration.ts';
import type { Run } from '../../../scenario/run.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { INITIAL_WRITER_ID } from '../../../sim/aurora/volume/topology.ts';
import { endOfInstant, millis } from '../../../sim/engine/time.ts';
import { isUp, type NodeOrInstanceView } from '../../../status/components/nodes.ts';
import { playFor, untilNote } from '../../kit/pause-conditions.ts';
import type {
  PauseCondition,
  QuestionAction,
  QuestionMoment,
  QuestionMoves,
} from '../../kit/question.ts';
import { userActsBefore } from '../../puzzles/judge.ts';
import { isSlowedBy, type Puzzle, type PuzzleTool } from '../../puzzles/puzzle.ts';

/** The first slider holds the number of hints that the reader has seen. */
const TOOL_SLIDER = 1;

const TOOL_LABELS: Readonly<Record<PuzzleTool, string>> = {
  power: 'Kill/restart',
  slow: 'Slow down',
  drop: 'Drop message',
  replace: 'Replace',
};

const ITEMS = ['tea', 'pot', 'cup', 'jug'];
const FIRST_FREE_ORDER_ID = 7;

/** Long enough for a row to be stored and acknowledged, and far too short for a retransmission. */
const UNTIL_STORED = playFor(millis(2), millis(1.5));

const UNTIL_REPLACED: PauseCondition = {
  ...untilNote('membership', millis(1_500), ({ step }) => step === 'forward'),
  lingerUs: millis(10),
  rateUs: millis(400),
};

export const pauseAfterClick = ({ op }: Act): PauseCondition | null =>
  op === 'replace' ? UNTIL_REPLACED : null;

export const selectedTool = ({ tools }: Puzzle, { sliderSteps }: QuestionMoment): PuzzleTool =>
  tools[sliderSteps[TOOL_SLIDER] ?? 0] ?? tools[0];

/** Each row has its own session, because a session waits for its previous commit. */
function writeRowAction(puzzle: Puzzle, { run, position }: QuestionMoment): QuestionAction {
  const count = userActsBefore(puzzle, run, position).filter(({ op }) => op === 'sql').length;
  const row = insertOrderStatement(FIRST_FREE_ORDER_ID + count, ITEMS[count % ITEMS.length] ?? '');
  return {
    label: 'Write a row',
    acts: [sqlAct(userSessionId(count + 1), 'cluster', row)],
    until: UNTIL_STORED,
  };
}

export const puzzleMoves = (puzzle: Puzzle, moment: QuestionMoment): QuestionMoves => ({
  tools: puzzle.tools.map((tool) => TOOL_LABELS[tool]),
  selectedIndex: puzzle.tools.indexOf(selectedTool(puzzle, moment)),
  slider: TOOL_SLIDER,
  actions: puzzle.offersWrite ? [writeRowAction(puzzle, moment)] : [],
});

/** A destroyed node lists no segments, but its protection group still lists the lost one. */
function replaceAction(
  { groups, hosts }: ClusterView,
  { id, az }: NodeOrInstanceView,
  name: string,
): Action {
  const title = `Replace ${name}`;
  const segments = groups
    .flatMap((group) => group.segments)
    .filter(({ state }) => state !== 'retired');
  const segment = segments.find(({ host }) => host === id);
  if (!segment) return disabledAction(title, 'It holds no segment.');
  const hasSpare = hosts.some(
    (host) => host.az === az && isUp(host) && segments.every((each) => each.host !== host.id),
  );
  return hasSpare
    ? enabledAction(title, { op: 'replace', target: segment.id, reason: 'suspected' })
    : disabledAction(title, `AZ ${az} has no running spare.`);
}

/** Returns what a click on a machine does with any tool but the picture's own. `acts` are the user's. */
export function toolAction(
  tool: Exclude<PuzzleTool, 'power'>,
  machine: NodeOrInstanceView,
  view: ClusterView,
  acts: readonly Act[],
): Action {
  const { id } = machine;
  const name = id === INITIAL_WRITER_ID ? 'the writer' : id;
  if (tool === 'replace') return replaceAction(view, machine, name);
  if (tool === 'drop')
    return 'segments' in machine
      ? dropNextAction(view, id)
      : disabledAction(`Drop the next message to ${name}`, 'Choose a storage node.');
  if (!isUp(machine)) return disabledAction(`Slow down ${name}`, notRunningReason(view, machine));
  const isSlow = isSlowedBy(acts, id);
  const title = isSlow ? `Restore the speed of ${name}` : `Slow down ${name}`;
  return enabledAction(title, { op: 'slow', target: id, on: !isSlow }, isSlow);
}

/** This slider is set once the reader has asked for the solution. */
const SHOWN_SLIDER = 2;
const PLAYBACK_SECONDS = 3;
/** Playback goes on for this long after the last move, so that the picture shows it. */
const LINGER_US = 100;

function solutionRun({ opening: { run }, solution }: Puzzle): Run {
  const moves = solution.map(([ms, act]) => ({ at: endOfInstant(millis(ms)), act }));
  return { ...run, interventions: [...run.interventions, ...moves] };
}

/** Replaces the reader's attempt, which Undo restores. */
export function showSolutionAction(
  puzzle: Puzzle,
  { sliderSteps }: QuestionMoment,
): QuestionAction {
  const [run, { at }] = [solutionRun(puzzle), puzzle.opening];
  const endUs = millis(puzzle.solution.at(-1)?.[0] ?? 0) + LINGER_US;
  const timeoutUs = endUs - at.timeUs;
  const rateUs = Math.ceil(timeoutUs / PLAYBACK_SECONDS);
  return {
    label: 'Show a solution',
    reveals: true,
    opensRun: {
      run,
      at,
      rateUs,
      sliderSteps: Object.assign([...sliderSteps], { [SHOWN_SLIDER]: 1 }),
    },
    until: { ...playFor(timeoutUs, rateUs), endUs },
  };
}

/** True if the run starts with the moves that the reader was shown, so solving it earns no credit. */
export const isSolutionShown = (puzzle: Puzzle, { run, sliderSteps }: QuestionMoment): boolean =>
  sliderSteps[SHOWN_SLIDER] === 1 &&
  solutionRun(puzzle).interventions.every((each, i) => deepEqual(each, run.interventions[i]));

/** Every kill is followed by a write, so that the run itself shows whether writes still commit. */

import { remedyButton } from '../../../analysis/wording/remedy.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import { suggestSegmentRestore } from '../../../status/cluster/suggested-actions.ts';
import { currentWriter } from '../../../status/components/nodes.ts';
import { hostsInZone } from '../../../status/components/zones.ts';
import type { ActionLine } from '../../../text/caption.ts';
import { capitalize } from '../../../text/format.ts';
import type { PartId } from '../../../text/subject.ts';
import { partsOf } from '../../../text/subject.ts';
import { quoteWord } from '../../../text/word.ts';
import { writeWordAct } from '../../captions/stepper/word-acts.ts';
import { isCrashAct, isRestartAct } from '../../kit/observations.ts';
import { RESTART_TIMING } from '../../kit/outcome.ts';
import { hasNote, UNTIL_NEW_WRITER, untilNote, untilNotes } from '../../kit/pause-conditions.ts';
import type { QuestionAction, QuestionMoment } from '../../kit/question.ts';
import { isResult, readWordAct, untilResult } from '../word-requests.ts';
import { ORDER_ID } from '../word-run.ts';
import { progressOf, WRITE_TIMEOUT_US } from './progress.ts';

export const RATE_US = 900;

const targetOf = (act: Act): string => ('target' in act && act.target) || '';

const nameOf = (act: Act): string => ('az' in act ? `zone ${act.az}` : targetOf(act));

const partOf = (act: Act): PartId => ('az' in act ? `zone:${act.az}` : `machine:${targetOf(act)}`);

/** Returns the storage nodes that an act kills or restarts. */
const nodesOf = ({ view }: QuestionMoment, act: Act): readonly string[] =>
  view.hosts.flatMap(({ id, az }) =>
    ('az' in act ? act.az === az : targetOf(act) === id) ? id : [],
  );

const commitLine = (word: string): ActionLine => ({
  id: 'failures.committing',
  headline: `Can ${quoteWord(word)} commit now?`,
  claim: { hasWriter: true },
  subject: { parts: ['count', 'client'] },
});

/** `word` is the write that follows the kill, if any. */
const killLine = (moment: QuestionMoment, kill: Act, word?: string): ActionLine => ({
  id: 'failures.killed',
  headline: `${capitalize(nameOf(kill))} is down.${word ? ` Can ${quoteWord(word)} commit?` : ''}`,
  claim: { down: nodesOf(moment, kill) },
  subject: { parts: [partOf(kill), 'client'] },
});

const restartLine = (moment: QuestionMoment, restart: Act): ActionLine => ({
  id: 'failures.rebooting',
  headline: `Power returns, and ${nameOf(restart)} reboots.`,
  claim: { notDown: nodesOf(moment, restart) },
  subject: { parts: [partOf(restart)] },
});

export function lineAfter(act: Act, moment: QuestionMoment): ActionLine | undefined {
  if (nodesOf(moment, act).length === 0) return undefined;
  if (isCrashAct(act)) return killLine(moment, act);
  return isRestartAct(act) ? restartLine(moment, act) : undefined;
}

export function writeAction(moment: QuestionMoment): QuestionAction {
  const { nextWord, reachable, writeQuorum } = progressOf(moment);
  // A write that may stall plays faster, because nothing moves in the second half of its timeout.
  const rateUs = reachable > writeQuorum ? RATE_US : 1.5 * RATE_US;
  return {
    label: `Write ${quoteWord(nextWord)}`,
    line: commitLine(nextWord),
    acts: [writeWordAct(ORDER_ID, nextWord, currentWriter(moment.view)?.id)],
    until: { ...untilResult(rateUs), timeoutUs: WRITE_TIMEOUT_US },
  };
}

/** A write that is still waiting takes the place of a new one. */
export function killAction(moment: QuestionMoment, kill: Act): QuestionAction {
  const { isPending, word, nextWord } = progressOf(moment);
  const write = writeAction(moment);
  return {
    ...write,
    label: `Kill ${nameOf(kill)}`,
    line: killLine(moment, kill, isPending ? word : nextWord),
    acts: isPending ? [kill] : [kill, ...(write.acts ?? [])],
  };
}

export const AWAIT_READ: QuestionAction = {
  label: 'Continue',
  line: {
    id: 'failures.reading',
    headline: 'Does a read still work?',
    claim: { canWrite: false },
    subject: { parts: ['client', 'messages:read'] },
  },
  until: untilResult(RATE_US),
};

export const readAction = (replica: string): QuestionAction => ({
  ...AWAIT_READ,
  label: `Read on ${replica}`,
  acts: [readWordAct(replica)],
});

export const awaitRestart = (): QuestionAction => ({
  label: 'Continue',
  until: {
    ...untilNotes(1, (note) => note.type === 'node' && note.state === 'up', millis(60)),
    // A zone's second node starts in the same instant.
    lingerUs: 1,
    rateUs: millis(25),
  },
});

export const AWAIT_RECOVERY: QuestionAction = {
  label: 'Continue',
  until: { ...untilNote('volume-opened', UNTIL_NEW_WRITER.timeoutUs), rateUs: seconds(2) },
};

const restartAction = (moment: QuestionMoment, restart: Act): QuestionAction => ({
  ...awaitRestart(),
  label: `Let ${nameOf(restart)} reboot`,
  line: restartLine(moment, restart),
  acts: [restart],
});

/** Ends one outage. A zone that is mostly down comes first, because its spare nodes are down with it. */
export function comeBackAction(moment: QuestionMoment): QuestionAction {
  const { view } = moment;
  const az = view.zones.findLast((zone) => {
    const hosts = hostsInZone(view, zone.az);
    return hosts.filter(({ state }) => state === 'down').length > hosts.length / 2;
  })?.az;
  if (az) return restartAction(moment, { op: 'restore-zone', az });
  const remedy = suggestSegmentRestore(view, currentWriter(view));
  if (!remedy) return commitAction(moment, false);
  const { act } = remedy;
  return isRestartAct(act) ? restartAction(moment, act) : remedyButton(remedy);
}

export const catchUpAction = (nodes: readonly string[]): QuestionAction => ({
  label: `Let ${nodes.length > 1 ? 'them' : 'it'} catch up`,
  line: {
    id: 'failures.asking',
    headline: 'Where does the missing redo come from?',
    claim: { up: nodes },
    subject: { parts: [...partsOf('log', nodes), 'messages:gossip'] },
  },
  until: {
    // The writer's own retry can reach a restarted node before any peer's records do.
    matches: (event) => hasNote(event, 'gossip-filled') || isResult(event),
    timeoutUs: RESTART_TIMING.timeoutUs,
    rateUs: millis(5),
  },
});

/** Plays the last ack slowly, and any longer wait quickly. */
export const commitAction = (moment: QuestionMoment, isImminent: boolean): QuestionAction => ({
  label: isImminent ? 'Next step' : 'Continue',
  line: commitLine(progressOf(moment).word),
  until: {
    ...untilResult(RATE_US / 2),
    ...(isImminent ? { timeoutUs: WRITE_TIMEOUT_US } : RESTART_TIMING),
  },
});

/** Lets the reader choose any storage node or zone in place of the suggested one. */
export function actionForOwnAct(moment: QuestionMoment, act: Act): QuestionAction | undefined {
  if (nodesOf(moment, act).length === 0) return undefined;
  if (progressOf(moment).isPending && isRestartAct(act)) return restartAction(moment, act);
  const sparesWriter =
    act.op === 'crash' || (act.op === 'crash-zone' && act.az !== currentWriter(moment.view)?.az);
  return sparesWriter ? killAction(moment, act) : undefined;
}

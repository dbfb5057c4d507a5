import type { Lsn } from '../database/ids.ts';
import type { GroupStanding } from '../history/group-standing.ts';
import type { Intervention } from '../protocol/intervention.ts';
import type { ClusterView, GroupView, InstanceView } from '../protocol/view/view.ts';
import { heirIn } from '../situation/heir.ts';
import { behindIn } from '../things/behind.ts';
import {
  conditionOf,
  isStarting,
  isUp,
  machineAnswers,
  recoveringIn,
  writerOf,
} from '../things/machines.ts';
import { outageOf, zoneCondition, zonesDown } from '../things/zones.ts';
import { silences } from './marks.ts';

/** One sentence about the moment, and one thing to do. */
export interface StageSentence {
  readonly says: string;
  readonly act: string;
  /** To kill something, which has the mark that machines have, or to step, which the words themselves do. */
  readonly does?: 'kills' | 'steps';
}

/** What a sentence is made of. */
export interface SentenceFacts {
  readonly view: ClusterView;
  readonly group: GroupView;
  readonly standing: GroupStanding;
  /** What was done up to this moment. */
  readonly done: readonly Intervention[];
  /** A change that was committed and is gone. */
  readonly lost: Lsn | null;
}

const NUMBERS = ['none', 'one', 'two', 'three', 'four', 'five', 'six'] as const;
const numbered = (count: number): string => NUMBERS[count] ?? String(count);
const capital = (words: string): string => words.charAt(0).toUpperCase() + words.slice(1);
const left = (count: number): string =>
  `${capital(numbered(count))} ${count === 1 ? 'is' : 'are'} left`;

const sentence = (says: string, act: string, kills = false): StageSentence =>
  kills ? { says, act, does: 'kills' } : { says, act };
const thenStep = (says: string): StageSentence => ({
  says,
  act: 'See one write, step by step',
  does: 'steps',
});

const MEND = 'Click a dead one to bring it back.';

/** Two sets of so few may have no machine in common: what one has, the other never hears of. */
const isRisky = ({ copies, needed }: GroupStanding): boolean => 2 * needed <= copies;

/** Nothing has been broken yet: the rule, and what to try it with. */
function aboutRule(standing: GroupStanding): StageSentence {
  const { copies, needed } = standing;
  const all = `Every change goes to ${numbered(copies)} machines.`;
  if (needed === copies) return sentence(`${all} All must answer.`, 'Click one to kill it.', true);
  if (isRisky(standing)) {
    const says = `${all} ${capital(numbered(needed))} answers count as safe.`;
    return sentence(says, `Kill any ${numbered(needed)}.`, true);
  }
  const says = `${all} ${capital(numbered(needed))} are enough.`;
  return sentence(says, 'Click one to kill it.', true);
}

/** Nobody writes, and nobody is on the way to. */
function aboutSilence(
  view: ClusterView,
  writer: InstanceView,
  heir: InstanceView | undefined,
): StageSentence {
  const name = writer.id === 'W' ? 'the writer' : writer.id;
  const outage = outageOf(view, writer.id);
  const toClick = outage ? `zone ${outage}` : name;
  const how = isUp(writer) ? 'lives, but is cut off.' : 'is dead. The data is not.';
  if (heir && isStarting(heir))
    return sentence(
      `${capital(name)} ${how}`,
      `${heir.id} is starting, and will become the writer.`,
    );
  const then = heir
    ? 'A replica takes over once it has been silent too long.'
    : `Nobody is left to take over. Click ${toClick} to bring it back.`;
  return sentence(`${capital(name)} ${how}`, then);
}

/** The database itself is gone, or on its way back; null while somebody writes. */
function aboutWriter({ view, standing }: SentenceFacts): StageSentence | null {
  const writer = writerOf(view);
  if (!writer || machineAnswers(writer)) return null;
  const next = recoveringIn(view);
  const heir = heirIn(view);
  if ((next ?? heir) && !standing.writesOk) {
    const { left: count, toOpen, needed } = standing;
    const takes = `A new writer asks ${numbered(toOpen)} what is safe. It needs ${numbered(needed)}.`;
    return sentence(`${left(count)}: nobody can write.`, `${takes} ${MEND}`);
  }
  if (next && next !== writer) {
    const says = `${next.id} takes over. It asks the copies what is safe.`;
    return sentence(says, 'They need no writer to keep data.');
  }
  return next || isStarting(writer)
    ? sentence('The database starts again.', 'The copies kept everything.')
    : aboutSilence(view, writer, heir);
}

/** What a client was told is safe is not there any more. */
const aboutLoss = ({ view }: SentenceFacts): StageSentence =>
  sentence(
    `${writerOf(view)?.id} writes now, and a committed change is gone.`,
    'Those who had it could not be asked.',
  );

/** Another writes now. */
function aboutHeir({ view }: SentenceFacts): StageSentence | null {
  const writer = writerOf(view)?.id;
  if (writer === 'W') return null;
  return thenStep(`${writer} writes now. Nothing that was committed is lost.`);
}

/** A machine that was switched on again answers once it has started and caught up. */
function aboutReturn({ view, group, standing }: SentenceFacts): StageSentence | null {
  const starting = view.hosts.filter(isStarting).map(({ id }) => id);
  const behind = behindIn(group).map(({ host }) => host);
  const names = starting.length > 0 ? starting : behind;
  if (names.length === 0) return null;
  const one = names.length === 1;
  const asks = one ? 'asks the others for what it missed' : 'ask the others for what they missed';
  const does = starting.length > 0 ? `start${one ? 's' : ''}` : asks;
  const { waits, writesOk } = standing;
  const goesOn = writesOk ? 'Writes go on.' : 'The next write will wait.';
  const meanwhile = waits ? 'The write still waits.' : goesOn;
  return sentence(`${names.join(' and ')} ${does}.`, `${meanwhile} Time runs faster until then.`);
}

/** Copies that live and cannot be reached. */
function aboutCut({ view, group, standing }: SentenceFacts): StageSentence | null {
  const cut = view.hosts.filter(
    (machine) =>
      conditionOf(machine).name === 'isolated' &&
      group.segments.some(({ host }) => host === machine.id),
  );
  const [first] = cut;
  if (!first) return null;
  const isZone = cut.length === 2 && cut.every(({ az }) => az === first.az);
  const who = isZone ? `Zone ${first.az}` : cut.length === 1 ? first.id : numbered(cut.length);
  const { waits, writesOk } = standing;
  const meanwhile = waits ? 'This write waits.' : 'The next write will wait.';
  return sentence(
    `${capital(who)} cannot be reached. ${writesOk ? 'Writes go on.' : meanwhile}`,
    `${cut.length === 1 ? 'It lives. Click it' : 'The copies live. Click one'} to reconnect it.`,
  );
}

/** A whole zone and nothing else is gone: the case that six copies were made for. */
function zoneGone(view: ClusterView): string | null {
  const hurt = view.zones.filter((zone) => zoneCondition(view, zone).name !== 'well');
  const [only] = zonesDown(view);
  return hurt.length === 1 && only ? only : null;
}

/** Who came back last, when that is the last thing that was done. */
function lastBack(done: readonly Intervention[]): string | null {
  const act = done.at(-1)?.act;
  if (act?.op === 'restore') return act.target;
  return act?.op === 'restore-zone' ? `Zone ${act.az}` : null;
}

/** Copies are dead, and enough are left. */
function aboutSurvival({ view, standing, done }: SentenceFacts): StageSentence {
  const { left: count, needed } = standing;
  const back = lastBack(done);
  if (back !== null) {
    const says = `${back} is back. Writes go on, and nothing was lost.`;
    return sentence(says, 'Bring back the others.');
  }
  if (count === needed && isRisky(standing)) {
    const says = `${left(count)}. Writes go on, and the dead never hear of them.`;
    return sentence(says, 'Kill these, bring back the others, and kill the writer.', true);
  }
  const zone = zoneGone(view);
  if (zone !== null) {
    return sentence(`All of zone ${zone} is gone. Writes go on.`, 'Kill one more.', true);
  }
  return count > needed
    ? sentence(`${left(count)}. Writes go on.`, 'Kill another one.', true)
    : sentence(`${left(count)}. Now every one counts.`, 'Kill one more.', true);
}

/** Too few copies are left for a write. */
function aboutStandstill(standing: GroupStanding): StageSentence {
  const { left: count, copies, toOpen, readsOk, waits } = standing;
  if (count === 0) {
    const says = `All ${numbered(copies)} are dead: nobody can read or write.`;
    return sentence(says, `Their disks keep the log. ${MEND}`);
  }
  if (!readsOk)
    return sentence(
      `${left(count)}, and ${count === 1 ? 'lacks' : 'lack'} the newest changes.`,
      MEND,
    );
  if (count < toOpen) {
    const why = `A new writer would have to ask ${numbered(toOpen)}.`;
    return sentence(`${left(count)}: reads go on, writes wait.`, `${why} ${MEND}`);
  }
  const says = waits ? 'this write waits. Nothing is lost.' : 'the next write will wait.';
  return sentence(`${left(count)}: ${says}`, `Reads go on. ${MEND}`);
}

/** What is true of a moment, in words for somebody who sees it for the first time. */
export function sentenceOf(facts: SentenceFacts): StageSentence {
  const { standing, done, group } = facts;
  const special = aboutWriter(facts) ?? aboutReturn(facts) ?? aboutCut(facts);
  if (special) return special;
  if (!standing.writesOk) return aboutStandstill(standing);
  if (facts.lost !== null) return aboutLoss(facts);
  if (standing.left < standing.copies) return aboutSurvival(facts);
  const heir = aboutHeir(facts);
  if (heir) return heir;
  const broke = done.some(
    ({ act }) =>
      silences(act) &&
      (!('target' in act) || group.segments.some(({ host }) => host === act.target)),
  );
  if (!broke) return aboutRule(standing);
  const says = `All ${numbered(standing.copies)} again. They caught up by themselves.`;
  return thenStep(says);
}

import { SIX_COPIES_PRESET } from '../../../scenario/six-copies.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import type { NoteOf } from '../../../sim/aurora/notes/notes.ts';
import type { HostView } from '../../../sim/aurora/view/view.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import {
  currentWriter,
  findHostView,
  isDownOrDestroyed,
  isNodeReachable,
  isNodeRestarting,
} from '../../../status/components/machines.ts';
import { formatCount, formatList } from '../../../text/format.ts';
import type { Moment, Opening, Question, QuestionCaption, Until } from '../question.ts';
import { type LastRepair, lastRepair, newestReplacement } from './last-repair.ts';
import { repairPicture } from './picture.ts';
import { deadIn, type Repair, repairsOf, sparesOf } from './repairs.ts';

/** Slow enough to see a machine missed for a while, fast enough for ten gigabytes. */
const RATE_US = seconds(2.4);
/** A copy comes in sixteen parts: with so many of them it is told who brings them. */
const ENOUGH_PARTS = 10;

const { config } = SIX_COPIES_PRESET;

/** A third machine in each zone, and few writes: what is to be seen here takes seconds. */
const opening = (): Opening => ({
  run: {
    scenario: {
      ...SIX_COPIES_PRESET,
      config: {
        ...config,
        hostsPerZone: 3,
        workload: { ...config.workload, perSecond: 20 },
      },
    },
    seed: 114,
    interventions: [],
  },
  at: { timeUs: 60_000, n: 0 },
  rateUs: RATE_US,
});

const partly: Until = {
  comes: ({ notes }) => notes.some((note) => note.type === 'copied' && note.part >= ENOUGH_PARTS),
  withinUs: seconds(20),
};

/** The group has one set of six again, with the new copy or with the old one after all, and the writer has heard of it. */
const settled = (step: NoteOf<'membership'>['step']): Until => ({
  comes: ({ notes }) => notes.some((note) => note.type === 'membership' && note.step === step),
  lingersUs: millis(50),
  withinUs: seconds(20),
});

const kill = (target: string): Act => ({ op: 'crash', target });

/** Nobody takes the place of a dead machine yet. */
function missed(dead: readonly HostView[], { view, group }: Moment): QuestionCaption | null {
  const [first] = dead;
  if (!first) return null;
  const { id, az } = first;
  if (!sparesOf(view, group).some((host) => host.az === az && !isDownOrDestroyed(host))) {
    return {
      headline: `No spare node can replace ${id}.`,
      why: `Every other storage node in AZ ${az} is down or already holds a segment.`,
    };
  }
  return {
    headline: `${id} is not responding, but is not replaced yet.`,
    why: 'It may only be slow. After a timeout, a spare node takes its place.',
    action: { label: 'Continue', until: partly },
  };
}

/** A new copy is on its way. */
function repaired({ old, next, source }: Repair, { view }: Moment): QuestionCaption {
  const why =
    'Writes continue during this membership change. Each must reach a write quorum of both the old six and the new six.';
  const isDead = (id: string | null): boolean => {
    const host = findHostView(view, id);
    return host !== undefined && isDownOrDestroyed(host);
  };
  const goOn = { label: 'Continue', until: settled('forward') };
  if (isDead(next.host)) {
    return { headline: `${next.host} is down too, so the repair is stalled.`, why, action: goOn };
  }
  if (isDead(source)) {
    return {
      headline: `${source} is down too. Another peer will continue the copy.`,
      why: 'A segment is copied in parts. Parts that have arrived are not sent again.',
      action: goOn,
    };
  }
  if (!isDead(old)) {
    return {
      headline: `${old} came back before ${next.host} finished copying.`,
      why: 'The old set of six is still valid, so the membership change can be reversed.',
      action: { label: 'Continue', until: settled('back') },
    };
  }
  return {
    headline: source
      ? `${next.host} is copying the segment from ${source}.`
      : `${next.host} is replacing ${old}.`,
    why,
    action: { label: 'Finish the repair', until: settled('forward') },
  };
}

function finished({ host, sources, tookUs, gossipPeer }: LastRepair): QuestionCaption {
  const took = formatCount(Math.round(tookUs / seconds(1)), 'second');
  const from = sources.length > 0 ? formatList(sources) : 'its peers';
  const gossip = gossipPeer
    ? `It got the newest redo records from ${gossipPeer} by gossip, which is how peers fill small gaps.`
    : 'Peers fill small gaps by gossip.';
  return {
    headline: `${host} copied the 10 GB segment from ${from} in ${took}.`,
    why: `${gossip} The repair needed no operator.`,
    isAnswered: true,
  };
}

/** Six copies, and nobody is missed. */
function healthyGroupCaption(moment: Moment): QuestionCaption {
  const { view, group, run } = moment;
  const repair = lastRepair(moment);
  if (repair) return finished(repair);
  const newest = newestReplacement(moment);
  if (newest) {
    return {
      headline: `${newest.host} now holds the sixth segment.`,
      why: 'The repair needed no operator.',
      isAnswered: true,
    };
  }
  const starts = view.hosts.find(isNodeRestarting);
  if (starts) {
    return {
      headline: `${starts.id} is restarting.`,
      why: 'Its data is still on its disk.',
      action: { label: 'Continue', until: { comes: () => false, withinUs: seconds(0.5) } },
    };
  }
  const back = run.interventions.findLast(
    ({ act, at }) =>
      act.op === 'restore' &&
      at.timeUs <= view.timeUs &&
      group.segments.some(({ host }) => host === act.target),
  );
  if (back?.act.op === 'restore') {
    const { target } = back.act;
    return {
      headline: `${target} is back and keeps its segment.`,
      why: 'It catches up by gossip. Any unfinished replacement is canceled.',
      action: { label: `Kill ${target} again`, acts: [kill(target)], until: settled('forward') },
      isAnswered: true,
    };
  }
  return {
    headline: 'Six segments with the same 10 GB form a protection group.',
    why: 'Each segment is on a different storage node. What if a node never comes back?',
    action: { label: 'Kill A2', acts: [kill('A2')], until: partly },
  };
}

function caption(moment: Moment): QuestionCaption | null {
  const { view, group } = moment;
  const writer = currentWriter(view);
  if (!writer || !isNodeReachable(writer) || !group.writesOk) return null;
  const [repair] = repairsOf(group);
  return repair
    ? repaired(repair, moment)
    : (missed(deadIn(view, group), moment) ?? healthyGroupCaption(moment));
}

/** How is a lost segment repaired? */
export const repair: Question = { opening, caption, picture: repairPicture };

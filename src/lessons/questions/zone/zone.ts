import {
  type GroupQuorumStatus,
  groupQuorumStatus,
} from '../../../analysis/history/group-standing.ts';
import { SIX_COPIES_PRESET } from '../../../scenario/six-copies.ts';
import type { Act } from '../../../sim/aurora/intervention.ts';
import { FIRST_CONSOLE_SESSION } from '../../../sim/database/statements/connections.ts';
import { printStatement } from '../../../sim/database/statements/print-statement.ts';
import type { Statement } from '../../../sim/database/statements/statement.ts';
import { type Micros, millis } from '../../../sim/engine/time.ts';
import { suggestSegmentRestore } from '../../../status/cluster/help.ts';
import { laggingSegments } from '../../../status/components/behind.ts';
import {
  currentWriter,
  findHostView,
  isNodeReachable,
  isNodeRestarting,
} from '../../../status/components/machines.ts';
import { downZoneIds } from '../../../status/components/zones.ts';
import { capitalize, spellCount, spellNumber } from '../../../text/format.ts';
import { COMES_BACK } from '../outcome.ts';
import { createSixNodeRenderer } from '../plates.ts';
import type {
  Moment,
  Opening,
  Question,
  QuestionAction,
  QuestionCaption,
  Until,
} from '../question.ts';
import { writePasses } from '../until.ts';

const RATE_US = 700;
const { config } = SIX_COPIES_PRESET;

/** One write follows upon the other: whatever happens is felt at once. */
const opening = (): Opening => ({
  run: {
    scenario: {
      ...SIX_COPIES_PRESET,
      config: { ...config, workload: { ...config.workload, perSecond: 700 } },
    },
    seed: 114,
    interventions: [],
  },
  at: { timeUs: 2_530, n: 0 },
  rateUs: RATE_US,
});

/** A write has every answer but one. */
function lacksOne(): Until {
  let isSent = false;
  return {
    comes: ({ notes }) => {
      isSent ||= notes.some(({ type }) => type === 'batch-sent');
      return (
        isSent && notes.some((note) => note.type === 'acked' && note.copies === note.needed - 1)
      );
    },
    withinUs: millis(3),
  };
}

const burn = (): QuestionAction => ({
  label: 'Kill AZ C',
  acts: [{ op: 'crash-zone', az: 'C' }],
  until: writePasses('answered', null, millis(3)),
});

/** Reads more than the writer keeps in its memory: a copy has to send a page. */
function readAll(endpoint: string): QuestionAction {
  const statement: Statement = {
    kind: 'select',
    table: { database: 'shop', table: 'orders' },
    columns: 'all',
    where: [],
    limit: null,
  };
  const text = printStatement(statement);
  return {
    label: 'Read all rows',
    acts: [{ op: 'sql', session: FIRST_CONSOLE_SESSION, endpoint, statements: [statement], text }],
    until: {
      comes: ({ notes }) => notes.some(({ type }) => type === 'page-answered'),
      lingersUs: 60,
      withinUs: millis(3),
    },
  };
}

/** What was done up to this moment, the newest last. */
const doneIn = ({ run, view }: Moment) =>
  run.interventions.filter(({ at }) => at.timeUs <= view.timeUs);

const breaks = ({ op }: Act): boolean => op === 'crash' || op === 'crash-zone';

/** Brings back the one that everybody waits for. */
function bringBack({ view, write }: Moment): Pick<QuestionCaption, 'action'> {
  const help = suggestSegmentRestore(view);
  if (!help) return {};
  const until = { ...writePasses('answered', write, COMES_BACK.withinUs), ...COMES_BACK };
  return { action: { label: help.label, acts: [help.act], until } };
}

/** Too few are left to write, by one. */
function lacking(
  moment: Moment,
  { reachable, writeQuorum }: GroupQuorumStatus,
  writer: string,
): QuestionCaption {
  const brokeUs = doneIn(moment).findLast(({ act }) => breaks(act))?.at.timeUs ?? 0;
  const { page } = moment;
  const [requestStage] = page?.stages ?? [];
  const isRead = page !== null && page.stages.length > 2 && (requestStage?.timeUs ?? 0) >= brokeUs;
  if (!isRead) {
    return {
      headline:
        downZoneIds(moment.view).length > 0
          ? 'Lose an AZ plus one node (AZ+1): writes stop, but data survives.'
          : `${capitalize(spellCount(reachable, 'node'))} left: writes stop, but the data survives.`,
      why: `${capitalize(spellCount(reachable, 'copy', 'copies'))} are a read quorum, the minimum needed for recovery. A fourth can be rebuilt from them.`,
      action: readAll(writer),
      isAnswered: true,
    };
  }
  const from = moment.group.segments.find(({ id }) => id === page.segment)?.host;
  return {
    headline: 'Reads continue. Writes wait for one more node.',
    why: `${from} sent a page: a normal read needs one up-to-date node. A write needs ${spellCount(writeQuorum, 'ack')}.`,
    ...bringBack(moment),
    isAnswered: true,
  };
}

/** One of the dead is back, and enough are left again. */
function returned({ write, lost }: Moment, host: string, sinceUs: Micros): QuestionCaption {
  const responseStage = write?.stages[4];
  if (!write || !responseStage || write.sinceUs > sinceUs) {
    const why = 'Its peers send it any missed redo records by gossip.';
    return { headline: `${host} is back, and writes continue.`, why, isAnswered: true };
  }
  const waited = `The write waited ${Math.round((responseStage.timeUs - write.sinceUs) / 1_000)} ms.`;
  return {
    headline: `${host} is back, and the write commits.`,
    why: lost === null ? `${waited} Nothing was lost.` : waited,
    isAnswered: true,
  };
}

/** Enough are left, and a whole zone is gone. */
function surviving(
  moment: Moment,
  { reachable, writeQuorum }: GroupQuorumStatus,
  zone: string,
): QuestionCaption {
  const last = doneIn(moment).at(-1);
  if (last?.act.op === 'restore') return returned(moment, last.act.target, last.at.timeUs);
  const { view, group } = moment;
  const alive = group.segments.filter(({ host }) => {
    const node = findHostView(view, host);
    return node && isNodeReachable(node);
  });
  const target = alive.at(-1)?.host;
  return {
    headline: `Availability Zone ${zone} is down. Writes continue.`,
    why: `${capitalize(spellCount(reachable, 'storage node'))} are left, and the write quorum is ${spellNumber(writeQuorum)}. What if one more fails?`,
    ...(target
      ? {
          action: {
            label: `Kill ${target} too`,
            acts: [{ op: 'crash', target }],
            until: lacksOne(),
          },
        }
      : {}),
  };
}

function caption(moment: Moment): QuestionCaption | null {
  const { view, group, write } = moment;
  const writer = currentWriter(view);
  if (!writer || !isNodeReachable(writer)) return null;
  const status = groupQuorumStatus(view, group, write);
  const { reachable, copies, writeQuorum, isWriteStalled } = status;
  if (view.hosts.some(isNodeRestarting) || (isWriteStalled && laggingSegments(group).length > 0))
    return null;
  if (reachable === writeQuorum - 1) return lacking(moment, status, writer.id);
  if (reachable < writeQuorum) return null;
  const [zone] = downZoneIds(view);
  if (zone) return surviving(moment, status, zone);
  return {
    headline:
      reachable === copies
        ? 'Each Availability Zone (AZ) holds two of the six copies.'
        : `${reachable} of ${copies} storage nodes are up.`,
    why: 'An AZ is one or more data centers with their own power and network. What if one fails?',
    action: burn(),
  };
}

/** What if an Availability Zone fails? */
export const zone: Question = {
  opening,
  caption,
  picture: (measure) => createSixNodeRenderer(measure),
};

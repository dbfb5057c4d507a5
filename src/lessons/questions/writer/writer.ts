import { SIX_COPIES_PRESET } from '../../../scenario/six-copies.ts';
import type { InstanceView } from '../../../sim/aurora/view/view.ts';
import { millis, seconds } from '../../../sim/engine/time.ts';
import { FAILOVER_DELAY_TEXT, isFailoverPending } from '../../../status/cluster/heir.ts';
import {
  currentWriter,
  findRecoveringInstance,
  isDownOrDestroyed,
  isNodeReachable,
  isNodeRestarting,
  runningReplicas,
} from '../../../status/components/machines.ts';
import { capitalize, formatCount, formatList, plural } from '../../../text/format.ts';
import { nodeDisplayName } from '../describe-machines.ts';
import type { Moment, Opening, Question, QuestionCaption, Until } from '../question.ts';
import { commits, isOpened } from '../until.ts';
import { writeAt } from '../write-at.ts';
import { writerPicture } from './picture.ts';
import { failoverUs } from './told.ts';

const RATE_US = 500;

/** Two replicas: one takes over, and one goes on reading. */
const opening = (): Opening => ({
  run: {
    scenario: { ...SIX_COPIES_PRESET, config: { ...SIX_COPIES_PRESET.config, replicas: 2 } },
    seed: 114,
    interventions: [],
  },
  at: { timeUs: 2_450, n: 0 },
  rateUs: RATE_US,
  until: commits(1, millis(4)),
});

/** Stops where the new writer has computed the VCL, so that the user can read about it. */
const findsVcl: Until = {
  comes: ({ notes }) => notes.some(({ type }) => type === 'recovery-points'),
  withinUs: seconds(30),
  rateUs: 2 * RATE_US,
};

/** The writer lives, and is the one that the run began with. */
function healthyWriterCaption({ view }: Moment): QuestionCaption {
  const replicas = runningReplicas(view).map(({ id }) => id);
  return {
    headline: 'Every write goes through one writer.',
    why:
      replicas.length === 0
        ? 'No read replica is available for a failover.'
        : `${formatList(replicas)} ${plural(replicas.length, 'is a read replica', 'are read replicas')}. If the writer crashes, a failover promotes a replica. What is lost?`,
    action: { label: 'Kill the writer', acts: [{ op: 'crash', target: 'W' }], until: findsVcl },
  };
}

function recovering({ id, recovery }: InstanceView): QuestionCaption {
  const name = capitalize(nodeDisplayName(id));
  const vcl = recovery?.vcl ?? null;
  return {
    headline:
      vcl === null
        ? `${name} asks the storage nodes where the log ends.`
        : `${name} finds the end of the log: the volume complete LSN (VCL).`,
    why: 'It needs replies from a read quorum, 3 of 6 nodes. At least one of any three has the last commit.',
    action: {
      label: 'Finish recovery',
      until: { comes: isOpened, withinUs: seconds(1), rateUs: 2 * RATE_US },
    },
  };
}

/** Another writes now. */
function handedOver({ id, epoch }: InstanceView, moment: Moment): QuestionCaption {
  const { lost, run } = moment;
  if (lost !== null) {
    return {
      headline: 'A committed write was lost.',
      why: 'Recovery could not reach any storage node that had it.',
    };
  }
  if (run.interventions.some(({ act }) => act.op === 'sql' && act.endpoint === id)) {
    return {
      headline: `${id} now writes to the same six storage nodes.`,
      why: `No data was copied. The nodes now reject writes from any epoch before ${epoch}.`,
      isAnswered: true,
    };
  }
  const tookUs = failoverUs(moment, id);
  const pause =
    tookUs === null
      ? ''
      : `Writes paused for ${formatCount(Math.round(tookUs / seconds(1)), 'second')}. `;
  return {
    headline: `Failover: ${id} is promoted, and no commit is lost.`,
    why: `${pause}${id} raised the epoch to ${epoch}, which fences off the old writer. It replays no log.`,
    action: { label: `Update a row on ${id}`, ...writeAt(id, run) },
    isAnswered: true,
  };
}

function caption(moment: Moment): QuestionCaption | null {
  const { view, group } = moment;
  const opens = findRecoveringInstance(view);
  if (opens) return group.writesOk ? recovering(opens) : null;
  const writer = currentWriter(view);
  if (!writer) return null;
  if (isDownOrDestroyed(writer) && isFailoverPending(view)) {
    return {
      headline: 'The writer is down. The storage nodes still have the data.',
      why: FAILOVER_DELAY_TEXT,
    };
  }
  if (
    !isNodeReachable(writer) ||
    view.hosts.some((host) => isDownOrDestroyed(host) || isNodeRestarting(host))
  ) {
    return null;
  }
  return writer.id === 'W' ? healthyWriterCaption(moment) : handedOver(writer, moment);
}

/** What if the writer crashes? */
export const writer: Question = { opening, caption, picture: writerPicture };

import { groupQuorumStatus } from '../../../analysis/requests/write/group-status.ts';
import { type Micros, seconds } from '../../../sim/engine/time.ts';
import { canGroupServeReads } from '../../../status/components/segment-lag.ts';
import { downZoneIds } from '../../../status/components/zones.ts';
import { failurePeriods } from '../../kit/failure-periods.ts';
import {
  commitsWithin,
  firstActUs,
  isCrashAct,
  isRestartAct,
  notesOfType,
  pastInterventions,
} from '../../kit/observations.ts';
import type { FollowUp, Prediction, QuestionMoment } from '../../kit/question.ts';
import { READ_TIMEOUT_US, servingHost } from '../quorum/failure-run.ts';

const CHOICES = {
  both: 'Both reads and writes',
  reads: 'Reads, but not writes',
  neither: 'Neither reads nor writes',
};

/** True if one whole AZ and exactly one more node were down, which is what the prompt asks about. */
function wasZonePlusOneDown(moment: QuestionMoment, timeUs: Micros): boolean {
  const { down = [] } = failurePeriods(moment).findLast(({ fromUs }) => fromUs <= timeUs) ?? {};
  const { hosts, zones } = moment.view;
  return zones.some(({ az }) => {
    const members = hosts.filter((host) => host.az === az);
    return members.every(({ id }) => down.includes(id)) && down.length === members.length + 1;
  });
}

export const prediction: Prediction = {
  prompt: {
    id: 'zone.prompt',
    step: 'Predict',
    headline: 'An Availability Zone fails, then one more node. What still works?',
    detail:
      'An Availability Zone (AZ) is one or more data centers with their own power and network.',
    subject: {
      parts: ['machine:B2', 'zone:C'],
      label: 'AZ C fails, then B2',
      phrase: 'one more node',
    },
    claim: {},
  },
  choices: Object.values(CHOICES),
  plannedActs: [
    { op: 'crash-zone', az: 'C' },
    { op: 'crash', target: 'B2' },
    { op: 'restore', target: 'B2' },
  ],
  isTemporary: true,
  observe(notes, moment) {
    const readUs = firstActUs(moment, 'sql');
    const acts = pastInterventions(moment);
    const crash = acts.findLast(({ at, act }) => isCrashAct(act) && at.timeUs <= readUs);
    if (!crash || !wasZonePlusOneDown(moment, readUs)) return null;
    // A later kill or restart ends the test.
    const endUs = acts.find(({ at }) => at.timeUs > readUs)?.at.timeUs ?? moment.view.timeUs;
    if (notesOfType(notes, 'page-answered', readUs, endUs).length === 0)
      return endUs >= readUs + READ_TIMEOUT_US ||
        (endUs > readUs && !canGroupServeReads(moment.view, moment.group))
        ? CHOICES.neither
        : null;
    return commitsWithin(notes, crash.at.timeUs, endUs).length > 0 ? CHOICES.both : CHOICES.reads;
  },
};

const RESTART_CHOICES = {
  fails: 'It fails, and must be retried',
  copied: 'It waits for a whole new copy',
  commits: 'It commits within a second',
};

/**
 * A reader can work out the first prediction from the question `quorum`. This one is new to them,
 * because that question never restarts a node.
 */
export const followUp: FollowUp = {
  prompt: {
    id: 'zone.restart-prompt',
    step: 'A restart',
    headline: 'One node restarts. What happens to the waiting write?',
    detail: 'The node still has its disk, but its segment is out of date. The AZ stays down.',
    subject: {
      parts: ['count', 'client'],
      label: 'the waiting write’s acks',
      phrase: 'the waiting write',
    },
    claim: {},
  },
  choices: Object.values(RESTART_CHOICES),
  isDue(moment) {
    const { view, group, write } = moment;
    const { isWriteStalled } = groupQuorumStatus(view, group, write);
    const last = failurePeriods(moment).at(-1);
    return (
      isWriteStalled &&
      servingHost(moment) !== undefined &&
      downZoneIds(view).length > 0 &&
      wasZonePlusOneDown(moment, last?.fromUs ?? 0)
    );
  },
  observe(notes, moment) {
    const acts = pastInterventions(moment);
    const readUs = firstActUs(moment, 'sql');
    const restartUs = acts.find(({ at, act }) => isRestartAct(act) && at.timeUs > readUs)?.at
      .timeUs;
    if (restartUs === undefined) return null;
    // A later act ends the test.
    const endUs = acts.find(({ at }) => at.timeUs > restartUs)?.at.timeUs;
    const commit = notesOfType(notes, 'commit-returned', restartUs, endUs).find(
      ({ timeUs, waitedUs }) => timeUs - waitedUs < restartUs,
    );
    if (!commit) return null;
    if (notesOfType(notes, 'copied', restartUs, commit.timeUs).length > 0)
      return RESTART_CHOICES.copied;
    return commit.timeUs - restartUs <= seconds(1)
      ? RESTART_CHOICES.commits
      : 'It commits after over a second';
  },
};

/**
 * Compares the reader's write with the same write on mirrored MySQL (SIGMOD'17 §3.1 and §3.2): first
 * the bytes that each sends, and then the race to commit, in which the reader can slow any disk.
 */

import type { CommitPath, CommitStep } from '../../../analysis/compare/commit-path.ts';
import { createRaceRenderer } from '../../../graphics/scene/compare/race-renderer.ts';
import type { MeasureText } from '../../../graphics/scene/drawing/display-list.ts';
import {
  createTrafficRenderer,
  formatTraffic,
  totalBytes,
  trafficIn,
} from '../../../graphics/scene/lesson-diagrams/write-traffic.ts';
import { formatMillis } from '../../../text/time.ts';
import { rendererFor, switchingRenderer } from '../../kit/diagram-renderer.ts';
import { UNTIL_APPLIED } from '../../kit/pause-conditions.ts';
import type {
  CaptionText,
  Prediction,
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
  QuestionRenderer,
} from '../../kit/question.ts';
import { wordAt, wordIn } from '../word-run.ts';
import {
  type CommitRace,
  currentCommitRace,
  isMysqlDisk,
  latestSqlIntervention,
  MYSQL_HOPS_AT,
  previewRace,
  SLOW_NODE_ID,
  slowDisksAfter,
} from './race.ts';
import { healthyRaceText, raceLine, slowRaceText } from './race-text.ts';
import { opening, playRace, RACE_FROM_US, raceLengthUs, replayRace, writeAct } from './run.ts';
import { TRAFFIC_DETAILS, trafficAt } from './traffic.ts';

const CHOICES = { same: 'About as much', tenfold: '10 times more', hundredfold: 'Over 100 times' };

const prediction: Prediction = {
  prompt: {
    id: 'only-log.prompt',
    claim: {},
    headline: 'How much would mirrored MySQL send for that write?',
    detail:
      'It keeps four EBS network disks. Aurora uses no EBS. A fresh run writes your word on both.',
    subject: {
      parts: ['figure:mysql'],
      label: 'MySQL’s four disks',
      phrase: 'mirrored MySQL',
    },
  },
  choices: Object.values(CHOICES),
  observe(_notes, moment) {
    if (!latestSqlIntervention(moment)) return null;
    const { aurora, mysql } = trafficAt(moment);
    const ratio = totalBytes(mysql) / totalBytes(aurora);
    if (ratio > 100) return CHOICES.hundredfold;
    return ratio > 3 ? CHOICES.tenfold : CHOICES.same;
  },
};

const RACING = 'only-log.racing';

const showsTraffic = ({ position }: QuestionMoment): boolean => position.timeUs < RACE_FROM_US;

function trafficText(moment: QuestionMoment): CaptionText {
  const { aurora, mysql } = trafficAt(moment);
  const sizes = [aurora, mysql, trafficIn(mysql, 'after')].map(formatTraffic);
  const [small, large, later] = sizes;
  return {
    id: 'only-log.traffic',
    step: 'Bytes',
    claim: { showsText: sizes },
    headline: `MySQL also sends whole pages: ${large}, not ${small}.`,
    detail: `${later} go after the commit. Under load, writes share pages, so the gap narrows.`,
    subject: {
      parts: ['figure:pages'],
      label: '16 KB each',
      phrase: 'whole pages',
    },
    more: TRAFFIC_DETAILS,
  };
}

const raceAction = (
  moment: QuestionMoment,
  label: string,
  slowDisks: readonly string[],
): QuestionAction => ({
  label,
  line: raceLine(slowDisks),
  opensRun: replayRace(wordAt(moment), slowDisks),
});

/** The caption before the UPDATE, or after the reader's faults have kept it from committing. */
function readyCaption(moment: QuestionMoment): QuestionCaption {
  const canWrite = showsTraffic(moment) && !latestSqlIntervention(moment);
  return {
    id: 'only-log.ready',
    claim: { copies: 6 },
    headline: 'Aurora and mirrored MySQL get the same UPDATE.',
    detail: 'Aurora keeps six copies, and MySQL keeps four. To compare them, both must commit.',
    action: canWrite
      ? { label: 'Write on both', acts: [writeAct(wordAt(moment))], until: UNTIL_APPLIED }
      : raceAction(moment, 'Race in a fresh run', []),
  };
}

function caption(moment: QuestionMoment): QuestionCaption {
  const started = currentCommitRace(moment);
  // A race is simulated ahead of playback, so it would not show a later fault.
  if (!started || started.write !== moment.run.interventions.at(-1)) return readyCaption(moment);
  // The view's time is that of Aurora's last event, and MySQL goes on for long after that.
  const [nowUs, endUs] = [
    moment.position.timeUs,
    started.write.at.timeUs + raceLengthUs(started.race),
  ];
  const until = playRace(started.race, started.write.at.timeUs, nowUs);
  const line = raceLine(started.slowDisks);
  if (showsTraffic(moment))
    return { ...trafficText(moment), action: { label: 'Race to commit', line, until } };
  if (nowUs < endUs)
    return {
      id: RACING,
      step: 'Race',
      claim: { slowedNodes: started.slowDisks },
      headline: 'Both race to commit your word.',
      detail: 'Neither commits until the write is durable.',
      action: { label: 'Next step', line, until },
    };
  if (started.slowDisks.length > 0)
    return { ...slowRaceText(started), step: 'Slow disk', isAnswered: true };
  const text = healthyRaceText(started);
  return {
    ...text,
    step: 'Race',
    detail: `${text.detail} Choose a disk to slow it down.`,
    action: raceAction(moment, `Slow down ${SLOW_NODE_ID}`, [SLOW_NODE_ID]),
  };
}

const describeRace = (race: CommitRace | undefined): string =>
  race
    ? `The same write on one timeline. Aurora makes six parallel round trips and gets its fourth ack after ${formatMillis(race.aurora.waitedUs, 1)}. MySQL makes ${race.mysql.hops} sequential hops, which take ${formatMillis(race.mysql.waitedUs, 1)}. Of these, ${race.mysql.logs.binlog.hops} are its binlog, which this Aurora does not write.`
    : 'One timeline for both. Aurora writes to six storage nodes in parallel. Mirrored MySQL writes to one disk after another.';

/** A hop's ID is its log, followed by its place in the chain. */
const passesThrough = ({ id, name }: CommitStep, disk: string): boolean =>
  name === disk || (MYSQL_HOPS_AT[disk]?.some((hop) => hop === id.replace(/^\w+ /, '')) ?? false);

const markSlowSteps = <Path extends CommitPath>(
  path: Path,
  slowDisks: readonly string[],
): Path => ({
  ...path,
  steps: path.steps.map((step) => ({
    ...step,
    isSlow: slowDisks.some((disk) => passesThrough(step, disk)),
  })),
});

/** Draws the race of the latest write. A click slows a disk down. */
const createRacePicture = (
  measure: MeasureText,
  controlsAt: (moment: QuestionMoment) => { readonly reason: string | null },
): QuestionRenderer =>
  rendererFor(createRaceRenderer(measure), (moment) => {
    const { race, startUs = null, slowDisks = [] } = currentCommitRace(moment) ?? {};
    return {
      race: race
        ? {
            aurora: markSlowSteps(race.aurora, slowDisks),
            mysql: markSlowSteps(race.mysql, slowDisks),
          }
        : previewRace(),
      startUs,
      disks: moment.view.hosts.map(({ id }) => ({
        id,
        isSlow: slowDisks.includes(id),
        isInMysql: isMysqlDisk(id),
      })),
      controls: controlsAt(moment),
      description: [describeRace(race), ...slowDisks.map((id) => `${id} is slow.`)].join(' '),
    };
  });

export const question: Question = {
  steps: ['Predict', 'Bytes', 'Race', 'Slow disk'],
  prediction,
  hasFixedZoom: true,
  opening,
  wordIn,
  caption: (moment) => ({
    ...caption(moment),
    actionFor: (act) =>
      act.op === 'slow'
        ? raceAction(moment, 'Race again', slowDisksAfter([...moment.run.interventions, { act }]))
        : undefined,
  }),
  createRenderer(measure) {
    const race = createRacePicture(measure, (moment) => ({
      reason: caption(moment).id === RACING ? 'Wait for this race to end.' : null,
    }));
    const traffic = rendererFor(createTrafficRenderer(measure), (moment) => ({
      ...trafficAt(moment),
      focus: 'mysql' as const,
      hidden: latestSqlIntervention(moment) ? null : ('mysql' as const),
    }));
    // The moment stays the same until the next event, by which time the race has begun.
    return switchingRenderer((moment, shownUs) =>
      showsTraffic(moment) && shownUs < RACE_FROM_US ? traffic : race,
    );
  },
};

import type { CommitPath, CommitStep } from '../../../analysis/compare/commit-path.ts';
import { createRaceRenderer } from '../../../graphics/scene/compare/race-renderer.ts';
import type { MeasureText } from '../../../graphics/scene/drawing/display-list.ts';
import { formatMillis } from '../../../text/time.ts';
import { rendererFor } from '../../kit/diagram-renderer.ts';
import type { QuestionMoment, QuestionRenderer } from '../../kit/question.ts';
import {
  type CommitRace,
  currentCommitRace,
  isMysqlDisk,
  MYSQL_HOPS_AT,
  previewRace,
} from './race.ts';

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

/** Draws the race of the latest write. With `controlsAt`, a click slows a disk down. */
export const createRacePicture = (
  measure: MeasureText,
  controlsAt?: (moment: QuestionMoment) => { readonly reason: string | null },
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
      controls: controlsAt?.(moment),
      description: [describeRace(race), ...slowDisks.map((id) => `${id} is slow.`)].join(' '),
    };
  });

/** Chooses what the 1 TB picture shows at each step. */
import type { MapNote } from '../../../analysis/cluster/tiles/map-model.ts';
import { withGrowthStrip } from '../../../graphics/scene/lesson-diagrams/growth-strip.ts';
import { formatList } from '../../../text/format.ts';
import { UNEXPLAINED } from '../../captions/library/step.ts';
import { readOrderAct } from '../../captions/stepper/word-acts.ts';
import { type ClusterChoice, createQuestionRenderer } from '../../kit/cluster-renderer.ts';
import type { Question, QuestionMoment } from '../../kit/question.ts';
import { isQueryPending } from '../../kit/write-readiness.ts';
import { ORDER_ID } from '../word-run.ts';
import { latestGrowth } from './growth.ts';
import { hostsOf } from './recipients.ts';
import { locateKey, writtenRows } from './row-location.ts';
import { SHOP } from './run.ts';

const HIDDEN = [...UNEXPLAINED, 'group picker'] as const;

/** Marks the row's group, and then its nodes. Wires would answer the prediction. */
function beforeWriting(moment: QuestionMoment): ClusterChoice {
  const hide = [...HIDDEN, 'wires', 'count', 'followed group'] as const;
  const found = locateKey(moment, SHOP.database, ORDER_ID);
  if (!found) return { hide };
  const { group, leaf } = found;
  const showsNodes = moment.leadInIndex !== 0;
  const name = `group ${group.id}`;
  const wordings = showsNodes
    ? [`${name} has its six copies on ${formatList(hostsOf(group))}`, `${name} is on six nodes`]
    : [
        `${name}: 10 GB of pages, including your row’s page ${leaf.no}`,
        `${name}: 10 GB, with your row`,
      ];
  return {
    hide,
    group,
    upcoming: readOrderAct(ORDER_ID).statements[0],
    pickedGroup: showsNodes ? group.id : null,
    mapNote: { group: group.id, wordings },
  };
}

/** Once a second database has committed to the row's group, the map lights both in its column. */
function sharedGroupNote(moment: QuestionMoment): MapNote | null {
  if (isQueryPending(moment.view) || moment.run.interventions.at(-1)?.act.op !== 'sql') return null;
  const rows = writtenRows(moment);
  const [own, latest] = [rows[0], rows.at(-1)];
  if (!own || latest?.group !== own.group || latest.database === own.database) return null;
  const [group, both] = [own.group.id, `${own.database} and ${latest.database}`];
  return {
    group,
    wordings: [
      `group ${group} has pages of both ${both}, so both write to the same six nodes`,
      `group ${group}: pages of ${both}`,
    ],
    cells: [{ group, database: own.database, state: 'durable' }],
  };
}

function choose(moment: QuestionMoment): ClusterChoice {
  if (!moment.write) return beforeWriting(moment);
  const mapNote = sharedGroupNote(moment);
  return { hide: HIDDEN, ...(mapNote && { mapNote }) };
}

export const createRenderer: Question['createRenderer'] = (measure) =>
  withGrowthStrip(createQuestionRenderer(measure, choose), measure, latestGrowth);

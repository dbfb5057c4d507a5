/**
 * Shows where a row is stored (SIGMOD'17 §2.2 and §4.2.1), on the 1 TB picture. The reader's row goes
 * to the six nodes of its protection group, a second database shares that group, and the volume grows.
 */
import { workloadOf } from '../../../analysis/cluster/context.ts';
import type { MapNote } from '../../../analysis/cluster/tiles/map-model.ts';
import { withGrowthStrip } from '../../../graphics/scene/lesson-diagrams/growth-strip.ts';
import { currentWriter } from '../../../status/components/nodes.ts';
import { formatList } from '../../../text/format.ts';
import { UNEXPLAINED } from '../../captions/library/step.ts';
import { readOrderAct } from '../../captions/stepper/word-acts.ts';
import { type ClusterChoice, createQuestionRenderer } from '../../kit/cluster-renderer.ts';
import type {
  Question,
  QuestionAction,
  QuestionCaption,
  QuestionMoment,
} from '../../kit/question.ts';
import { canWrite, isQueryPending } from '../../kit/write-readiness.ts';
import { ORDER_ID, wordAt, wordIn } from '../word-run.ts';
import { afterGrowthText, killedText, killLine, latestText, updateLine } from './captions.ts';
import { growAction, growingCaption, latestGrowth } from './growth.ts';
import { followUp, prediction } from './prediction.ts';
import { hostsOf, untilCommitted } from './recipients.ts';
import { isSameRow, locateKey, writtenRows } from './row-location.ts';
import { OTHER_ORDER, opening, PART, type RowUpdate, SHOP, updateAct } from './run.ts';

function caption(moment: QuestionMoment): QuestionCaption | null {
  const { view } = moment;
  const writer = currentWriter(view);
  if (!writer || !canWrite(view)) return null;
  const growing = growingCaption(moment, killedText);
  if (growing) return growing;
  if (view.groups.length > moment.run.scenario.config.groups) {
    const again = growAction(moment);
    return { ...afterGrowthText(moment), otherActions: again ? [again] : [], isAnswered: true };
  }
  if (isQueryPending(view) && !moment.inspect(workloadOf).on)
    return {
      id: 'row.writing',
      claim: { isClientWaiting: true },
      headline: 'The writer runs your UPDATE.',
      detail:
        'It finds the row’s page in the table’s index. The page’s number decides the protection group.',
      action: { label: 'Next step', until: untilCommitted() },
    };
  const rows = writtenRows(moment);
  const text = latestText(moment, rows[0]);
  const isWritten = ({ table, key }: RowUpdate): boolean =>
    rows.some((row) => isSameRow(row, { ...table, key }));
  const update = (label: string, row: RowUpdate): QuestionAction => ({
    label,
    line: updateLine(row),
    acts: [updateAct(writer.id, row)],
    until: untilCommitted(),
  });
  const own = { table: SHOP, key: ORDER_ID, word: wordAt(moment) };
  if (!isWritten(own)) return { ...text, action: update('Update your row', own) };
  const grow = isWritten(PART) && growAction(moment);
  if (grow) return { ...text, action: grow };
  return {
    ...text,
    action: update('Use a second database', PART),
    otherActions: isWritten(OTHER_ORDER) ? [] : [update('Update another row', OTHER_ORDER)],
  };
}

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

const createRenderer: Question['createRenderer'] = (measure) =>
  withGrowthStrip(createQuestionRenderer(measure, choose), measure, latestGrowth);

export const question: Question = {
  steps: ['Groups', 'Nodes', 'Your row', 'Databases', 'Growth'],
  hasFixedZoom: true,
  prediction,
  followUp,
  opening,
  caption,
  lineAfter: killLine,
  createRenderer,
  wordIn,
};

/** Chooses the marks of the worked example. Each stage adds those of one rule. */
import type { LogMarker, Note } from '../../../analysis/cluster-model/model.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import type { ClusterChoice } from '../cluster-renderer.ts';
import type { QuestionMoment } from '../question.ts';
import { EXAMPLE_US, type LossyLogs, lossyLogsAt } from './lossy-run.ts';
import { type VdlStage, vdlSteps } from './vdl-captions.ts';

const RANKS = ['1st', '2nd', '3rd', '4th', '5th', '6th'];

function rankNotes({ ranking, writeQuorum }: LossyLogs): Record<string, Note> {
  return Object.fromEntries(
    ranking.map(({ host, scl }, k): [string, Note] => [
      host,
      {
        wordings: [`${RANKS[k]}: SCL ${scl}`, `${RANKS[k]}: ${scl}`, `${scl}`],
        tone: k < writeQuorum ? 'ack' : 'plain',
      },
    ]),
  );
}

const vclMarker = ({ vcl }: LossyLogs): LogMarker => ({
  id: 'vcl',
  lsn: vcl,
  wordings: [`complete: VCL ${vcl}`, `VCL ${vcl}`],
  tone: 'plain',
  isDashed: true,
});

const otherGroupMarkers = ({ otherGroupRecord: other }: LossyLogs): readonly LogMarker[] =>
  other
    ? [
        {
          id: 'other-group',
          lsn: other.lsn,
          wordings: [`${other.lsn} is in PG ${other.group}`, `PG ${other.group}`],
          tone: 'plain',
          isFrame: true,
        },
      ]
    : [];

/** The writer's count is about its latest record, which only the `groups` stage discusses. */
const QUIET = ['client', 'pages', 'count', 'other groups'] as const;

/** Follows the protection group whose record holds back the VCL. */
function chooseOtherGroup(
  { otherGroupRecord, vcl }: LossyLogs,
  { groups }: ClusterView,
): ClusterChoice {
  const group = groups.find(({ id }) => id === otherGroupRecord?.group);
  if (!otherGroupRecord || !group) return {};
  const { lsn } = otherGroupRecord;
  const notes = group.segments.map(({ host, scl }): [string, Note] => [
    host,
    {
      wordings: [`PG ${group.id}: SCL ${scl}`, `PG ${group.id}`],
      tone: scl >= lsn ? 'ack' : 'plain',
    },
  ]);
  const wordings = [`${lsn} has no quorum: VCL ${vcl}`];
  return {
    group,
    hide: ['client', 'pages', 'other groups', 'durable line', 'mtrs'],
    notes: Object.fromEntries(notes),
    markers: [{ id: 'vcl', lsn, wordings, tone: 'plain', isFrame: true }],
  };
}

function chooseStage(stage: VdlStage, logs: LossyLogs, { view }: QuestionMoment): ClusterChoice {
  const { ranking, writeQuorum, gapped } = logs;
  const writers = view.instances.map(({ id }) => id);
  const early = [...QUIET, 'durable line', 'durability'] as const;
  switch (stage) {
    case 'logs':
      return { hide: [...early, 'scls', 'mtrs'], markers: otherGroupMarkers(logs) };
    case 'scl':
      return { hide: [...early, 'mtrs'], highlight: gapped ? [...writers, gapped.host] : null };
    case 'vcl':
      return {
        hide: [...early, 'mtrs'],
        notes: rankNotes(logs),
        highlight: [...writers, ...ranking.slice(0, writeQuorum).map(({ host }) => host)],
        markers: [vclMarker(logs)],
      };
    case 'groups':
      return chooseOtherGroup(logs, view);
    case 'mtr':
      return { hide: early, markers: [vclMarker(logs)] };
    case 'vdl':
      return { hide: QUIET };
  }
}

export function chooseVdlPicture(moment: QuestionMoment): ClusterChoice {
  const { view, leadInIndex = Infinity } = moment;
  const logs = lossyLogsAt(moment);
  const steps = vdlSteps(logs);
  const step = view.timeUs <= EXAMPLE_US ? steps[leadInIndex] : undefined;
  return {
    group: view.groups[0] ?? moment.group,
    show: ['all columns'],
    ...chooseStage(step?.stage ?? 'vdl', logs, moment),
  };
}

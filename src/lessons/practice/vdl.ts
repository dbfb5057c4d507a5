/** Asks for an SCL, the VCL or the VDL. The solution is the segment's or the writer's own value. */
import type { ClusterModel, LogMarker } from '../../analysis/cluster/model.ts';
import { computeAnswers } from '../../analysis/edited-log/answers.ts';
import { NODES } from '../../analysis/edited-log/edited-log.ts';
import type { ClusterView } from '../../sim/aurora/view/view.ts';
import type { LogRecord } from '../../sim/aurora/volume/record.ts';
import { assert } from '../../sim/engine/assert.ts';
import { fourthRank } from './log-facts.ts';
import { logModel } from './log-model.ts';
import {
  describeLogs,
  figureAt,
  findSegment,
  hasGap,
  logOf,
  recordsOf,
  sclsOf,
  segmentsOf,
  spanOf,
} from './logs.ts';
import type { Caption, Problem, ProblemScene, SolutionStep } from './problem.ts';
import { recordRun } from './recording.ts';
import { type Period, SETTLE_US } from './script.ts';
import { defaultTask, TASKS, type Task } from './tasks.ts';
import {
  answerMarker,
  explainVcl,
  judgeLsn,
  type PointName,
  perRecordAnswer,
  solutionOf,
  type VdlCase,
} from './vdl-feedback.ts';
import { scriptOneGroup, scriptTwoGroups } from './vdl-script.ts';

const RULES = {
  scl: 'A segment’s SCL is the last record before its first gap.',
  oneGroup: 'With one protection group, the VCL is the fourth-highest SCL.',
  twoGroups:
    'Each protection group stores only its own records, and its fourth-highest SCL is its protection group complete LSN (PGCL). Go through all records in LSN order: the VCL is just before the first one that is above its own group’s PGCL.',
  vdl: 'The VDL is the last end of a mini-transaction at or below the VCL.',
};

const promptOf = ({ point, segment, log }: VdlCase): Caption => ({
  headline: {
    SCL: `Where is ${segment.node}’s segment complete LSN (SCL)?`,
    VCL: 'Where is the volume complete LSN (VCL)?',
    VDL: 'Where is the volume durable LSN (VDL)?',
  }[point],
  detail: [
    log.groupNumbers.length > 1
      ? 'Each redo record goes to one of two protection groups. No earlier record is missing,'
      : 'The volume has one protection group. No earlier redo record is missing,',
    'and the writer has every segment’s latest ack.',
    ...(point === 'SCL' ? [] : ['Copies beyond a gap do not count.']),
  ].join(' '),
});

/** A step that marks `point` in the picture. */
type VdlStep = SolutionStep & { readonly point?: PointName };

function stepsOf(
  problem: VdlCase,
  view: ClusterView,
  writes: Period,
  resend: Period | null,
): readonly VdlStep[] {
  const segment = findSegment(view, problem.segment);
  assert(segment, 'the problem names one of the segments');
  const { timeUs: toUs, volume } = view;
  const resent = {
    headline: 'The writer resends the records that lack four acks.',
    detail:
      'A batch has a size limit, and older records, not shown, take up most of this one. It ends inside a mini-transaction, and reaches four segments.',
  };
  const steps: readonly VdlStep[] = [
    {
      ...writes,
      headline: 'The writer sends redo records, and some are lost.',
      detail: 'In this run, gossip is blocked, so it cannot fill the gaps.',
    },
    ...(resend ? [{ ...resend, ...resent }] : []),
    {
      toUs,
      point: 'SCL',
      headline: 'Each segment acknowledges its SCL.',
      detail: `An SCL stops at the first gap. ${segment.host} has ${segment.highest}, but its SCL is ${segment.scl}.`,
    },
    {
      toUs,
      point: 'VCL',
      headline: `The writer’s VCL is ${volume.vcl}.`,
      detail: explainVcl(problem),
    },
    { toUs, point: 'VDL', headline: `The writer’s VDL is ${volume.vdl}.`, detail: RULES.vdl },
  ];
  return steps.slice(0, steps.findIndex((each) => each.point === problem.point) + 1);
}

function markersOf(
  problem: VdlCase,
  point: PointName,
  answer: string | null,
): readonly LogMarker[] {
  const lsn = Number(solutionOf({ ...problem, point }));
  const name = point === 'SCL' ? `${problem.segment.node}’s SCL` : point;
  const solution: LogMarker = { id: 'solution', lsn, wordings: [`${name}: ${lsn}`], tone: 'ack' };
  const given = Number(answer);
  return answer === null || point !== problem.point || given === lsn
    ? [solution]
    : [
        solution,
        answerMarker(problem, given, given === perRecordAnswer(problem) ? 'copies' : null),
      ];
}

/** The SCLs and the writer's points are the run's own. Only the other reading is computed afterward. */
function readCase(view: ClusterView, records: readonly LogRecord[], point: PointName): VdlCase {
  const gapped = segmentsOf(view).find(hasGap);
  const node = NODES.find((each) => each === gapped?.host);
  assert(gapped && node, 'the script leaves a gap');
  const log = logOf(view, records);
  const { vcl, vdl } = view.volume;
  const byScls = { pgcls: view.groups.map(({ pgcl }) => pgcl), vcl, vdl };
  const answers = { scls: sclsOf(view), byScls, byCopies: computeAnswers(log).byCopies };
  return { log, answers, point, segment: { group: gapped.group, node } };
}

export function createVdlProblem(seed: number, task: Task | null): Problem {
  const { point, hasTwoGroups } = TASKS[task ?? defaultTask(seed)];
  const { run, writes, resend } = (hasTwoGroups ? scriptTwoGroups : scriptOneGroup)(seed);
  const { posed, notes } = recordRun(run, (resend ?? writes).toUs + SETTLE_US);
  const mtrs = notes('mtr-closed').filter(({ timeUs }) => timeUs > writes.fromUs);
  const records = recordsOf(mtrs);
  const spans = mtrs.map((mtr) => spanOf(mtr.records));
  const problem = readCase(posed.view, records, point);
  const steps = stepsOf(problem, posed.view, writes, resend);
  const modelOf = ({ source: { view }, answer, step }: ProblemScene): ClusterModel => {
    const shown = step ? steps.find((each) => each === step)?.point : answer && point;
    const isRanked = shown === 'VCL' || shown === 'VDL';
    return logModel({
      ...figureAt(view, records),
      spans,
      scls: shown ? sclsOf(view) : null,
      rankOf: (segment) => (isRanked ? fourthRank(problem.answers, segment) : null),
      markers: shown ? markersOf(problem, shown, answer) : [],
      durableLsn: shown === 'VDL' ? problem.answers.byScls.vdl : null,
    });
  };
  const other = perRecordAnswer(problem);
  const rules = [RULES.scl, hasTwoGroups ? RULES.twoGroups : RULES.oneGroup, RULES.vdl];
  return {
    run,
    posed,
    prompt: promptOf(problem),
    facts: describeLogs(posed.view, records, spans),
    editable: { log: problem.log, silent: null, asked: point === 'VCL' ? point : 'VDL' },
    rule: rules.slice(0, { SCL: 1, VCL: 2, VDL: 3 }[point]).join(' '),
    choices: records.map(({ lsn }) => `${lsn}`),
    isMultiple: false,
    solution: `${solutionOf(problem)}`,
    otherAnswers: other === null ? [] : [`${other}`],
    steps,
    judge: (answer) => judgeLsn(problem, Number(answer)),
    modelOf,
  };
}

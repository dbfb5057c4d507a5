/** Asks which transactions survive a writer crash. The solution comes from the new writer's recovery. */
import type { ClusterModel } from '../../analysis/cluster/model.ts';
import { computeAnswers } from '../../analysis/edited-log/answers.ts';
import { NODES, type Segment } from '../../analysis/edited-log/edited-log.ts';
import type { SegmentView } from '../../sim/aurora/view/view.ts';
import { assert } from '../../sim/engine/assert.ts';
import { millis } from '../../sim/engine/time.ts';
import { capitalize, formatList, spellCount } from '../../text/format.ts';
import { assumeSilentComplete } from './log-facts.ts';
import { logModel } from './log-model.ts';
import { describeLogs, figureAt, logOf, recordsOf, sclsOf, segmentsOf, spanOf } from './logs.ts';
import { type Caption, formatAnswer, type Problem, type ProblemScene } from './problem.ts';
import { recordRun } from './recording.ts';
import {
  explainRecovery,
  highestReplyOf,
  judgeSurvivors,
  safeShorterAnswers,
  survivorsOf,
} from './recovery-feedback.ts';
import { crash, dropNext, FAILOVER, Script, SETTLE_US, startLog, writeRecords } from './script.ts';

const RULE =
  'Recovery cannot tell what the silent segments have, so it starts from the highest SCL among the replies, not the fourth highest. An SCL stops at the segment’s first gap. A commit record ends a mini-transaction, so a transaction survives if that record is at or below the highest SCL, even if it never reached a write quorum. Later records are annulled. Redoscope also merges the replies, which can keep more, but never in these problems.';

/**
 * The simulator's recovery also merges the replies' records, which the papers do not specify. Here
 * no reply has the record after the highest SCL, so merging never changes the result.
 */
function scriptRecovery(seed: number) {
  const script = new Script(seed);
  const nodes = script.shuffle(NODES);
  const replyCount = script.pick([3, 3, 4]);
  const missingIndex = script.pick([1, 2, 2, 3, 3, 4, 5]);
  const isLost = (txn: number, node: number): boolean => {
    if (txn === missingIndex && node < replyCount) return true;
    // One reply is behind, so the lowest SCL gives another answer than the highest.
    if (txn > 0 && txn === missingIndex - 1 && node === 1) return true;
    return txn > 0 && (node > 0 || txn > missingIndex) && script.integer(1, 5) <= 2;
  };
  const setup = startLog(script);
  script.shuffle([2, 2, 2, 2, 3]).forEach((size, txn) => {
    const drops = nodes.filter((_, node) => isLost(txn, node)).map(dropNext);
    script.add([...drops, writeRecords(size)], millis(4));
  });
  const writes = { fromUs: setup.toUs, toUs: script.add([], SETTLE_US).fromUs };
  const poll = script.add([...nodes.slice(replyCount).map(crash), ...FAILOVER], millis(40));
  return { run: script.toRun({ source: 'records' }), writes, poll, endUs: poll.toUs + millis(60) };
}

const promptOf = (replyCount: number): Caption => ({
  headline: 'Which transactions survive recovery?',
  detail: `${capitalize(spellCount(replyCount, 'segment'))} replied after a writer crash. No earlier record is missing. Each mini-transaction ends with a commit record. Recovery keeps all it can. Select all that survive.`,
});

const WRITES_CAPTION: Caption = {
  headline: 'The old writer sends five transactions.',
  detail: 'Some batches are lost. In this run, gossip is blocked, so it cannot fill the gaps.',
};

const pollCaption = (replies: readonly SegmentView[]): Caption => ({
  headline: `It crashes, and ${formatList(replies.map(({ host }) => host))} reply to the new writer.`,
  detail: 'Any three segments include one of the four that acknowledged a commit.',
});

export function createRecoveryProblem(seed: number): Problem {
  const { run, writes, poll, endUs } = scriptRecovery(seed);
  const { posed, notes } = recordRun(run, poll.toUs, endUs);
  const [points] = notes('recovery-points');
  assert(points, 'a read quorum replies');
  const { vdl } = points;
  const mtrs = notes('mtr-closed').filter(
    ({ timeUs }) => timeUs > writes.fromUs && timeUs < writes.toUs,
  );
  const records = recordsOf(mtrs);
  const txns = mtrs
    .map((mtr, i) => ({ ...spanOf(mtr.records), name: `T${i + 1}` }))
    .map((txn) => ({ ...txn, survives: txn.last <= vdl }));
  const repliedIds = notes('recovery-answered').map(({ segment }) => segment);
  const isSilent = ({ id }: SegmentView): boolean => !repliedIds.includes(id);
  const replies = segmentsOf(posed.view).filter((segment) => !isSilent(segment));
  const log = logOf(posed.view, records);
  const hasNoReply = ({ node }: Segment): boolean => replies.every(({ host }) => host !== node);
  const maxOldVdl = computeAnswers(assumeSilentComplete(log, hasNoReply)).byScls.vdl ?? 0;
  const problem = { txns, replies, vdl, maxOldVdl };
  const highest = highestReplyOf(problem);
  const detail = explainRecovery(problem);
  const decision = { toUs: points.timeUs, headline: `The new writer’s VDL is ${vdl}.`, detail };
  const modelOf = ({ source: { view }, answer, step }: ProblemScene): ClusterModel => {
    const isDecided = step ? step === decision : answer !== null;
    return logModel({
      ...figureAt(view, records),
      spans: txns,
      isSilent: (segment) => view.timeUs > poll.fromUs && hasNoReply(segment),
      scls: isDecided || step !== null ? sclsOf(view) : null,
      rankOf: ({ node }) => (isDecided && node === highest.host ? ['highest', 'max'] : null),
      markers: isDecided
        ? [{ id: 'solution', lsn: vdl, wordings: [`new VDL: ${vdl}`], tone: 'ack' }]
        : [],
      durableLsn: isDecided ? vdl : null,
      keptLsn: isDecided ? vdl : null,
    });
  };
  return {
    run,
    posed,
    prompt: promptOf(replies.length),
    facts: describeLogs(posed.view, records, txns, isSilent),
    editable: {
      log,
      silent: NODES.map((node) => ({ group: 0, node })).filter(hasNoReply),
      asked: 'VDL',
    },
    rule: RULE,
    choices: txns.map(({ name }) => name),
    isMultiple: true,
    solution: formatAnswer(survivorsOf(problem)),
    otherAnswers: safeShorterAnswers(problem),
    steps: [
      { ...writes, ...WRITES_CAPTION },
      { toUs: poll.toUs, ...pollCaption(replies) },
      decision,
    ],
    judge: (answer) => judgeSurvivors(problem, answer),
    modelOf,
  };
}

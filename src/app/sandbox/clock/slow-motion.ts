/** Slows the clock while a storage node works on the page that the picture shows. */
import type { ClusterModel, NodeModel } from '../../../analysis/cluster/model.ts';
import { MERGE_SPREAD_US } from '../../../analysis/cluster/values/page-work.ts';
import { states } from '../../../lessons/captions/cluster/facts.ts';
import { interventionsUpTo } from '../../../scenario/run.ts';
import type { AuroraEvent } from '../../../sim/aurora/aurora-event.ts';
import type { RunPlayer, SlowMotion, Stretch } from '../../run/run-player.ts';
import { isUnderLoad } from '../../run/workload.ts';
import type { SandboxScreen } from '../sandbox-screen.ts';

const SECONDS = { load: 0.7, record: 0.6, allRecords: 3, send: 0.5, merge: 0.31, answer: 2.2 };
/** This covers a reply's way to the client, and about as long again. */
const ANSWER_US = 700;

function readStretch({ id, rebuild }: NodeModel, { flights }: ClusterModel): Stretch | [] {
  const count = rebuild ? rebuild.applied.length + rebuild.left.length : 0;
  if (!rebuild || count === 0) return [];
  const { copy, page } = rebuild;
  if (copy) {
    const seconds = copy.next ? Math.min(SECONDS.record, SECONDS.allRecords / count) : SECONDS.load;
    return copy.span ? { ...copy.span, seconds } : [];
  }
  const sent = flights.find(
    (flight) => flight.kind === 'page' && flight.fromHost === id && flight.page === page,
  );
  return sent ? { fromUs: sent.sentUs, toUs: sent.dueUs, seconds: SECONDS.send } : [];
}

const mergeStretch = ({ merge }: NodeModel): Stretch | [] =>
  merge ? { ...merge.span, seconds: SECONDS.merge } : [];

/** The next write replaces a read's headline and, among tiles, its row. Both need time to be read. */
function answerStretches(
  { model, moment, caption }: SandboxScreen,
  shownUs: number,
): readonly Stretch[] {
  const { volume, client } = model;
  const fromUs = moment.page?.stages[3]?.timeUs ?? -Infinity;
  const toUs = fromUs + ANSWER_US;
  const needsTime = volume
    ? client?.queriedId !== client?.instanceId
    : states(caption, 'reconstruction');
  return needsTime && shownUs < toUs ? [{ fromUs, toUs, seconds: SECONDS.answer }] : [];
}

const startsPageWork = ({ envelope: { message } }: AuroraEvent): boolean =>
  message.type === 'READ_PAGE' ||
  message.type === 'BACKGROUND_READY' ||
  (message.type === 'DISK' && message.job.kind === 'background');

/** Returns null under load, and while the reader waits to see what comes of an act. */
export function slowMotion(player: RunPlayer, readScreen: () => SandboxScreen): SlowMotion | null {
  if (isUnderLoad(player)) return null;
  const actUs = interventionsUpTo(player.run(), player.position()).at(-1)?.at.timeUs ?? -Infinity;
  if (player.shownUs() - actUs < MERGE_SPREAD_US) return null;
  const screen = readScreen();
  const { model, subject } = screen;
  // A caption that points at something else has the reader's attention.
  if (subject || !model.row || model.log.lsnsPerColumn > 1) return null;
  const nodes = model.zones.flatMap((zone) => zone.nodes);
  return {
    stretches: [
      ...nodes.flatMap((node) => [readStretch(node, model), mergeStretch(node)].flat()),
      ...answerStretches(screen, player.shownUs()),
    ],
    mayStart: startsPageWork,
  };
}

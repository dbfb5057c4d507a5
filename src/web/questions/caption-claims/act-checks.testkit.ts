/** Checks what a caption claims about the effects of acts. */

import { satisfiesQuorum } from '../../../sim/aurora/volume/quorum.ts';
import type { ActFacts } from '../../../text/caption.ts';
import { type Checks, equals, forEach } from './checks.testkit.ts';
import { findNode, isSegmentLive, type RunMoment } from './run-facts.testkit.ts';

const networkOf = (m: RunMoment) => m.inspect(({ network }) => network);
const isSlow = (m: RunMoment, id: string): boolean => networkOf(m).slow.includes(id);
const isCut = (m: RunMoment, from: string, to: string): boolean =>
  networkOf(m).blocked.some((link) => link.from === from && link.to === to);
const segmentsOn = (m: RunMoment, id: string) =>
  m.view.groups.flatMap(({ segments }) => segments).filter(({ host }) => host === id);

function isFast(m: RunMoment, host: string): boolean {
  const { writer } = m.view.endpoint;
  return !isSlow(m, host) && !isCut(m, writer, host) && !isCut(m, host, writer);
}

export const ACT_CHECKS: Checks<ActFacts, RunMoment> = {
  slow: forEach(isSlow),
  notSlow: forEach((m, id) => !isSlow(m, id)),
  hasFastQuorum: equals((m) =>
    m.view.groups.every(({ write, segments }) =>
      satisfiesQuorum(write, (member) =>
        segments.some(
          (each) => each.member === member && isSegmentLive(m, each) && isFast(m, each.host),
        ),
      ),
    ),
  ),
  holders: forEach((m, id) => segmentsOn(m, id).length > 0),
  spares: forEach((m, id) => segmentsOn(m, id).length === 0),
  absent: forEach((m, id) => !findNode(m, id)),
  links: (m, { from, to, areCut }) =>
    from.every((one) => to.every((other) => isCut(m, one, other) === areCut)),
  lossPercent: equals((m) => networkOf(m).lossPpm / 10_000),
  duplicatePercent: equals((m) => networkOf(m).duplicatePpm / 10_000),
  tier: (m, { instance, tier }) =>
    m.view.instances.some((each) => each.id === instance && each.tier === tier),
  corruptPage: (m, { node, page, isCorrupt }) =>
    segmentsOn(m, node).some(({ damage }) => damage.some((each) => each.page === page)) ===
    isCorrupt,
  hasRestoredVolume: equals((m) => m.view.restored?.state === 'open'),
};

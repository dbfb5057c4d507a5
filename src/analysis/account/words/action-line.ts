/**
 * Words what came of an action. A stop belongs to the action after which no write could commit, even
 * if later actions come before the next write. The line gives the count, and blames no single node.
 */
import { greatest, sum } from 'd3-array';
import { isFault } from '../../../scenario/acts/acts.ts';
import { isInstanceId } from '../../../sim/aurora/volume/topology.ts';
import { spellCount } from '../../../text/format.ts';
import { isRequest } from '../actions/list-actions.ts';
import { isBlocked, type Outage } from '../cluster/outages.ts';
import { describeEffect, type PastAction, spanBetween } from './action-effects.ts';
import { describeBlockers, describeCount, describeDrag, describeResumption } from './causes.ts';
import { formatSpan } from './duration.ts';
import {
  type Facts,
  isBefore,
  type Line,
  lengthOf,
  NEVER,
  outageAt,
  outagesArising,
  sentences,
  stretchesDuring,
} from './facts.ts';

const line = (tone: Line['tone'], ...clauses: Parameters<typeof sentences>): Line => ({
  tone,
  consequence: sentences(...clauses),
});

const because = (cause: string | null | undefined, result: string): string =>
  cause ? `${cause}: ${result}` : result;

function stopLine(outages: readonly Outage[], action: PastAction, facts: Facts): Line {
  const state = outages[0]?.blocked[0] && facts.history.stateAfter(outages[0].onset);
  const cause = state ? describeBlockers(state) : describeDrag(action.after);
  const length = formatSpan(sum(outages, lengthOf));
  if (outages.length > 1)
    return line(
      'stopped',
      because(cause, `${spellCount(outages.length, 'stop')}, ${length} in all`),
    );
  return line(
    'stopped',
    because(cause, `writes stopped${outages[0]?.isOpen ? '' : ` for ${length}`}`),
  );
}

/** The line of an action after which the cluster could write. */
function flowLine(action: PastAction, facts: Facts, effect: string | null): Line {
  const { act, from, to, before, after } = action;
  const stretches = stretchesDuring(facts.writes, from, to).filter(
    ({ kind }) => kind !== 'stopped',
  );
  const main =
    stretches.find(({ kind }) => kind === 'slower') ?? greatest(stretches, ({ count }) => count);
  const drag =
    act.op === 'loss' || describeDrag(after) === describeDrag(before) ? null : describeDrag(after);
  if (main?.waitsForLock) return line('normal', effect, 'writes waited for a row lock');
  if (!main || main.count === 0)
    return line(
      'normal',
      drag ?? effect,
      to === NEVER ? 'no write has finished since' : 'no writes before the next action',
    );
  if (main.medianWaitUs === null) return line('normal', effect, 'the waiting writes committed');
  const wait = formatSpan(main.medianWaitUs);
  if (main.kind === 'slower')
    return drag
      ? line('slower', because(drag, `commits took ${wait}`))
      : line('slower', effect, `commits were slower, at ${wait}`);
  const count = sum(stretches, (each) => each.count);
  if (main.kind === 'few')
    return line(
      'normal',
      drag ?? effect,
      `${spellCount(count, 'write')} committed, in ${count > 1 ? 'about ' : ''}${wait}`,
    );
  return line(
    'normal',
    drag ?? effect,
    drag || !effect ? `commits took ${wait}` : 'writes continued',
  );
}

/** A restart takes effect only when the machine is up, which can be after later actions. */
function restartLine(action: PastAction, facts: Facts): Line {
  const { act, at, before } = action;
  const { history } = facts;
  const candidates =
    'az' in act
      ? [...before.quorum.missing, `${act.az}1`].filter((id) => id.startsWith(act.az))
      : [action.machine];
  const machine = candidates.find(
    (id) => history.next('restarting', id, at)?.at.timeUs === at.timeUs,
  );
  if (!machine) return laterLine(action, facts, 'az' in act ? null : 'it was not down');
  const up = history.next('up', machine, at);
  const state = up && history.stateAfter(up.at);
  if (!state)
    return line(
      'normal',
      !up && history.next('down', machine, at)
        ? 'it went down again before it was up'
        : 'still starting',
    );
  const back = `up after ${spanBetween(at, state.at)}`;
  if (isInstanceId(machine))
    return line('normal', `${back}${machine === state.writer ? '' : ', as a replica'}`);
  if (state.spares.includes(machine)) return line('normal', `${back}, as a spare`);
  const [outage, count] = [outageAt(facts, state.at), describeCount(state.quorum, 'up')];
  if (state.quorum.missing.includes(machine))
    return line(
      'normal',
      `${back}, but ${state.empty.includes(machine) ? 'empty' : 'out of reach'}`,
      count,
    );
  if (outage && isBlocked(state))
    return line('stopped', because(describeBlockers(state, 'up'), 'writes stayed stopped'));
  if (outage && isBlocked(history.stateBefore(state.at)))
    return line('normal', because(count, describeResumption(outage, at)));
  return line(
    'normal',
    `${back}${history.next('gossip', machine, at) ? ', and caught up by gossip' : ''}`,
    count,
  );
}

/** The line of an action that began no stop. */
function laterLine(action: PastAction, facts: Facts, effect: string | null): Line {
  const { act, at, to, before, after } = action;
  const outage = outageAt(facts, at);
  const change =
    describeBlockers(after) === describeBlockers(before)
      ? null
      : describeBlockers(after, isFault(act) ? undefined : 'up');
  if (outage) {
    const endsIt = isBlocked(before) ? !isBlocked(after) : outage.toUs <= to.timeUs;
    if (endsIt && !isFault(act)) return line('normal', effect, describeResumption(outage, at));
    return line('stopped', change || effect, 'writes stayed stopped');
  }
  if (!change) return flowLine(action, facts, effect);
  // A stop needs a write that waits. Some may have had their acks, or gone to another group.
  return line(
    'normal',
    change,
    isBlocked(facts.history.stateBefore(NEVER))
      ? 'no write is held up yet'
      : 'no write was held up',
  );
}

export function describeAction(action: PastAction, facts: Facts): Line {
  const { act, from, to, after } = action;
  // Acts that are applied together share the state that they lead to.
  const end = isBefore(after.at, to) ? to : { ...after.at, n: after.at.n + 1 };
  const arising = outagesArising(facts, from, end);
  const isRestart = act.op === 'restore' || act.op === 'restore-zone';
  const effect = describeEffect(action, facts.history);
  if (isRequest(act) && effect && !arising.some(({ blocked }) => blocked.length > 0))
    return line('normal', effect);
  if (arising.length > 0) return stopLine(arising, action, facts);
  if (isRestart) return restartLine(action, facts);
  const told = laterLine(action, facts, effect);
  const readStop = stretchesDuring(facts.reads, from, to).find(
    ({ kind, fromUs }) => kind === 'stopped' && fromUs >= from.timeUs,
  );
  if (!readStop || told.tone === 'stopped') return told;
  const reads = `reads stopped${readStop.isOpen ? '' : ` for ${formatSpan(lengthOf(readStop))}`}`;
  return { ...laterLine(action, facts, reads), tone: 'stopped' };
}

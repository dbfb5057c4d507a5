/** What the sandbox shows during a replay. The words are the live caption's and the account's. */

import { detailOf, leadOf } from '../../../analysis/account/words/facts.ts';
import { isOfRepair, PHASE_NAMES } from '../../../analysis/failover/phases.ts';
import { states } from '../../../lessons/captions/cluster/facts.ts';
import { repairSubject } from '../../../lessons/captions/library/repair.ts';
import type { ClusterView } from '../../../sim/aurora/view/view.ts';
import { isInstanceId } from '../../../sim/aurora/volume/topology.ts';
import {
  claimStates,
  currentWriter,
  findNodeOrInstance,
  isComingOnline,
  isUp,
} from '../../../status/components/nodes.ts';
import { capitalize } from '../../../text/format.ts';
import { formatNodesWithVerb } from '../../../text/node-names.ts';
import { isAbout, isBetweenNodes, partsOf } from '../../../text/subject.ts';
import type { Replay } from '../../account/replay/replay.ts';
import { type Stop, startsOf } from '../../account/replay/stops.ts';
import type { Caption } from '../sandbox-caption.ts';
import type { ScreenContent, StepControls } from '../sandbox-screen.ts';

/** More segments would not fit in the bar, so it shows the stops a page at a time. */
const MAX_SEGMENTS = 24;
const MAX_TITLES = 2;

const namePhases = ({ phases = [] }: Stop): string =>
  (phases.some(isOfRepair) ? 'the repair: ' : '') +
  [...new Set(phases.slice(-2).map(({ kind }) => PHASE_NAMES[kind]))].join(', then ');

function titleOf(stop: Stop): string {
  const { kind, entries } = stop;
  if (kind === 'phase' || (kind === 'later' && stop.phases?.some(isOfRepair)))
    return capitalize(namePhases(stop));
  if (kind === 'start') return 'Before the first action';
  const titles = entries.slice(0, MAX_TITLES).map(({ title }) => title);
  const more = entries.length > MAX_TITLES ? `, and ${entries.length - MAX_TITLES} more` : '';
  return titles.join('. ') + more || capitalize(kind);
}

function controlsOf({ stops, index, isMoving, isPlaying }: Replay, stop: Stop): StepControls {
  const from = index - (index % MAX_SEGMENTS);
  // Only an action has already happened on the way to its stop.
  const isAhead = isMoving && stop.kind !== 'action';
  const current = isAhead ? index - 1 : index;
  return {
    story: null,
    section: 'Replay',
    title: titleOf(stops[current] ?? stop),
    items: stops.slice(from, from + MAX_SEGMENTS).map((each, k) => ({
      label: titleOf(each),
      state: from + k > current ? 'ahead' : 'reached',
      isCurrent: from + k === current,
    })),
    action: 'step',
    label: index < stops.length - 1 || isMoving ? 'Next step' : 'Finish',
    playback: isPlaying() ? 'Pause' : 'Play',
    asksForWord: false,
    canGoBack: index > 0,
    isTyped: false,
    exitLabel: 'Leave the replay',
  };
}

/** While a repair copies, the live caption knows its spares. */
function movingSubject({ phases = [] }: Stop, { subject }: Caption): Caption['subject'] {
  const nodes = phases.filter(isOfRepair).map(({ instance }) => instance);
  if (nodes.length === 0) return undefined;
  return subject && isBetweenNodes(subject) ? { ...subject, label: '' } : repairSubject(nodes);
}

/** The live caption changes many times on the way, so a line that stays true replaces it. */
const movingCaption = (stop: Stop, live: Caption): Caption => ({
  id: 'replay.moving',
  headline: ['start', 'action'].includes(stop.kind)
    ? `${titleOf(stop)}.`
    : `${capitalize(namePhases(stop)) || 'Time passes'}…`,
  detail: '',
  claim: {},
  subject: movingSubject(stop, live),
});

/** The live caption answers actions and follows a failover, but it has no figures for a repair. */
function isLiveAbout({ kind, entries }: Stop, live: Caption): boolean {
  if (kind === 'aurora') return states(live, 'reopened');
  const isStatement = entries.at(-1)?.action?.interventions[0]?.act.op === 'sql';
  return !!live.subject && !isStatement;
}

/** Answers a restart or a new replica, if the live headline is about something else. */
function startCaption(live: Caption, view: ClusterView, stop: Stop): Caption | null {
  const machines = startsOf(stop).flatMap(({ machine }) => findNodeOrInstance(view, machine) ?? []);
  const isAnswered =
    !states(live, 'quiet', 'survived', 'trouble') ||
    states(live, 'nodes-rejoin', 'catching-up') ||
    machines.some(
      ({ id }) => id === currentWriter(view)?.id || (isInstanceId(id) && isAbout(live.subject, id)),
    );
  const label = machines.some(isUp) ? 'up' : 'starting';
  const named = [...new Set(machines)].filter(label === 'up' ? isUp : isComingOnline);
  if (isAnswered || named.length === 0) return null;
  const ids = named.map(({ id }) => id);
  return {
    id: 'replay.start',
    headline: capitalize(`${formatNodesWithVerb(ids)} ${label}.`),
    detail: live.subject ? live.headline : '',
    claim: { ...live.claim, ...claimStates(named) },
    subject: { parts: partsOf('machine', ids), label },
  };
}

function stopCaption({ caption, moment: { view } }: ScreenContent, stop: Stop): Caption {
  const start = startCaption(caption, view, stop);
  if (start) return start;
  const entry = stop.entries.at(-1);
  if (!entry || isLiveAbout(stop, caption)) return { ...caption, prompt: '' };
  // The rest of a consequence can lie beyond the stop, as can the reply to a statement.
  const outcome = detailOf(...leadOf(entry));
  const isHeldUp = entry.action && caption.subject && !states(caption, 'sql-reply');
  const named = (entry.machines ?? []).filter((id) => findNodeOrInstance(view, id));
  const subject = entry.key.startsWith('repair')
    ? repairSubject(named, entry.label)
    : { parts: partsOf('machine', named), label: entry.label };
  return {
    id: 'replay.entry',
    headline: `${titleOf(stop)}.`,
    ...(isHeldUp ? { detail: caption.headline } : outcome),
    claim: caption.claim,
    subject: named.length > 0 ? subject : caption.subject,
  };
}

export function replayScreen(live: ScreenContent, replay: Replay): ScreenContent {
  const { stops, index, isMoving } = replay;
  const stop = stops[index];
  if (!stop) return live;
  const passed = stops.slice(0, isMoving && stop.kind !== 'action' ? index : index + 1);
  return {
    ...live,
    caption:
      isMoving || replay.isPassingStart()
        ? movingCaption(stop, live.caption)
        : stopCaption(live, stop),
    links: [],
    steps: controlsOf(replay, stop),
    replayEntry: passed.flatMap(({ entries }) => entries).at(-1)?.key ?? '',
    offersReadBack: false,
    isSettled: false,
    isQuiet: false,
  };
}

import { encodeLink } from '../../scenario/links/link.ts';
import type { Run } from '../../scenario/run.ts';
import {
  buildSequenceDiagram,
  type SequenceDiagramScope,
} from '../../scenario/sequence/sequence.ts';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { ok } from '../../sim/engine/result.ts';
import { endOfInstant, type Micros, millis, START_POSITION } from '../../sim/engine/time.ts';
import { formatNumber } from '../../text/format.ts';
import { defaultEndUs, loadScenarioInput } from './input.ts';
import { throwUsageError } from './option-values.ts';
import type { CommandNamed } from './program.ts';
import { simulateUntil } from './simulate-until.ts';
import { whyLinkIsLeftOut } from './user-data/exported-link.ts';

/**
 * How long to keep simulating after a commit, so that the diagram includes the gossip that fills a
 * segment's gaps.
 */
const GOSSIP_WINDOW_US = millis(200);

/** They stay in memory, and a diagram has room for only about a thousand. */
const MAX_EVENTS = 300_000;

/**
 * Simulates a run as far as needed, and returns a sequence diagram of a transaction or a time
 * range.
 */
export function executeSequenceCommand(command: CommandNamed<'sequence'>) {
  const { subject } = command;
  const loaded = loadScenarioInput(command);
  if (!loaded.ok) return loaded;
  const { run, remarks } = loaded.value;
  const { events, at } = collectDiagramEvents(run, subject, defaultEndUs(loaded.value));
  const link = encodeLink({ run, at, play: false, title: '', ui: {} });
  const leftOut = whyLinkIsLeftOut(run, command);
  const diagram = buildSequenceDiagram(events, run, leftOut.length > 0 ? null : link, subject);
  return diagram.ok ? ok({ diagram: diagram.value, remarks: [...remarks, ...leftOut] }) : diagram;
}

/** Also returns the position at which the diagram's link opens. */
function collectDiagramEvents(run: Run, subject: SequenceDiagramScope, endUs: Micros) {
  const events: AuroraEvent[] = [];
  const keep = (event: AuroraEvent): void => {
    if (events.push(event) <= MAX_EVENTS) return;
    throwUsageError(
      `A diagram reads at most ${formatNumber(MAX_EVENTS)} events. Choose a shorter time range with --from and --to.`,
    );
  };
  if (subject.kind === 'range') {
    for (const event of simulateUntil(run, () => subject.toUs))
      if (event.timeUs >= subject.fromUs) keep(event);
    return { events, at: endOfInstant(subject.fromUs) };
  }
  let at = START_POSITION;
  let untilUs = endUs;
  for (const event of simulateUntil(run, () => untilUs)) {
    keep(event);
    if (!returnsCommitOf(event, subject.txn)) continue;
    at = { timeUs: event.timeUs, n: event.n };
    untilUs = event.timeUs + GOSSIP_WINDOW_US;
  }
  return { events, at };
}

const returnsCommitOf = ({ notes }: AuroraEvent, txn: number): boolean =>
  notes.some((note) => note.type === 'commit-returned' && note.txn === txn);

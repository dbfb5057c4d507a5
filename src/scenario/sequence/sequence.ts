/**
 * Exports one transaction or a time range of a run as a Mermaid sequence diagram.
 *
 * `transaction-messages.ts` finds a transaction's messages, and `steps.ts` turns simulation events
 * into a list of `DiagramStep` values. `participants.ts` assigns nodes to lifelines, and
 * `step-printer.ts` formats each step as Mermaid, using the labels from `arrows.ts`. This file adds
 * the header and truncates the result to Mermaid's size limit.
 */

import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import type { FlightKind } from '../../sim/aurora/view/view.ts';
import type { TxnId } from '../../sim/database/ids.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { endOfInstant, type Micros } from '../../sim/engine/time.ts';
import { formatCount } from '../../text/format.ts';
import { formatPosition } from '../position.ts';
import { formatTruncatedList, truncateForQuote } from '../quote.ts';
import { redactEvents } from '../redaction/redactor.ts';
import type { Run } from '../run.ts';
import { formatLsnSpan } from './arrows.ts';
import { mermaidComment } from './mermaid-escape.ts';
import {
  assignLifelines,
  type Lifelines,
  nodeOfActor,
  participantDeclarations,
} from './participants.ts';
import { MermaidStepPrinter, type PrintedStep } from './step-printer.ts';
import {
  buildDiagramSteps,
  type DiagramFilter,
  type DiagramStep,
  type DiagramSteps,
} from './steps.ts';
import {
  findTransactionFootprint,
  type TransactionFootprint,
  transactionMessageIds,
} from './transaction-messages.ts';

/** The part of a run that a diagram covers: one transaction, or an inclusive time range. */
export type SequenceDiagramScope =
  | { readonly kind: 'transaction'; readonly txn: TxnId }
  | { readonly kind: 'range'; readonly fromUs: Micros; readonly toUs: Micros };

/** Mermaid's default maxTextSize setting. Mermaid refuses to render longer diagrams. */
export const MAX_DIAGRAM_CHARACTERS = 50_000;
const TRUNCATION_NOTE_CHARACTERS = 600;
const MAX_LINK_LENGTH = 8_000;

/**
 * Message kinds to omit from a time-range diagram, least informative first. Each level is tried in
 * turn until the diagram fits.
 */
const OMISSION_LEVELS: readonly (readonly FlightKind[])[] = [
  ['heartbeat'],
  ['heartbeat', 'gossip'],
  ['heartbeat', 'gossip', 'feedback', 'backup'],
];

/**
 * Builds a Mermaid sequence diagram from a run's events, which must be in order. `link` is included
 * in a comment so that a reader of the diagram can open the run. Without it, the arrows have no
 * values of the user's, and the comments, which a drawn diagram hides, do not name the scenario.
 */
export function buildSequenceDiagram(
  runEvents: readonly AuroraEvent[],
  run: Run,
  link: string | null,
  scope: SequenceDiagramScope,
): Result<string> {
  const events = [...redactEvents(runEvents, run, link !== null)];
  if (scope.kind === 'transaction') {
    const footprint = findTransactionFootprint(scope.txn, events);
    if (footprint === null)
      return err(`Transaction ${scope.txn} has no writes in the recorded events.`);
    const messageIds = transactionMessageIds(footprint, events);
    const filter = { footprint, messageIds, omittedKinds: [] };
    return ok(printDiagram(events, { run, link, title: transactionTitle(footprint) }, filter).text);
  }
  const { fromUs, toUs } = scope;
  if (toUs < fromUs) return err('The time range ends before it begins.');
  const inRange = events.filter(({ timeUs }) => fromUs <= timeUs && timeUs <= toUs);
  const title = `From ${formatPosition(endOfInstant(fromUs))} to ${formatPosition(endOfInstant(toUs))}`;
  let text = '';
  for (const omittedKinds of OMISSION_LEVELS) {
    const filter = { footprint: null, messageIds: null, omittedKinds };
    const diagram = printDiagram(inRange, { run, link, title }, filter);
    text = diagram.text;
    if (!diagram.isTruncated) break;
  }
  return ok(text);
}

const transactionTitle = ({ txn, lsns }: TransactionFootprint): string =>
  `Transaction ${txn}, redo records ${formatLsnSpan([...lsns])}`;

interface DiagramSubject {
  readonly run: Run;
  readonly link: string | null;
  readonly title: string;
}

function printDiagram(
  events: readonly AuroraEvent[],
  subject: DiagramSubject,
  filter: DiagramFilter,
) {
  const { config } = subject.run.scenario;
  const selected = buildDiagramSteps(events, filter, (id) => nodeOfActor(config, id));
  const lifelines = assignLifelines(selected.steps.flatMap(participantsOf));
  const lastLsnByGroup = filter.footprint?.lastLsnByGroup ?? null;
  const printer = new MermaidStepPrinter(lifelines, lastLsnByGroup, config.pgclRule);
  const printed = selected.steps.flatMap((step) => printer.print(step) ?? []);
  const drawn = printed.reduce((sum, { messageCount }) => sum + messageCount, 0);
  const header = printHeader(subject, lifelines, selected, filter.omittedKinds, drawn);
  const [first] = lifelines.names;
  const { lines, isTruncated } =
    first === undefined
      ? { lines: EMPTY_DIAGRAM_BODY, isTruncated: false }
      : truncateToFit(printed, header.length, first);
  return { text: `${[header, ...lines].join('\n')}\n`, isTruncated };
}

function printHeader(
  { run, link, title }: DiagramSubject,
  lifelines: Lifelines,
  { steps, omittedCount }: DiagramSteps,
  omittedKinds: readonly string[],
  drawn: number,
): string {
  const { scenario, seed } = run;
  const selected = steps.reduce((sum, step) => sum + messageCountOf(step), 0);
  const name = link === null ? 'a run' : truncateForQuote(scenario.title);
  const comments = [
    `Redoscope: ${name}, seed ${seed}, all times simulated`,
    title,
    link !== null &&
      (link.length > MAX_LINK_LENGTH ? 'The link to the run is too long to include here' : link),
    'Redo records are ordered by send time, all other messages by arrival time',
    omittedCount > 0 &&
      `Omitted: ${formatCount(omittedCount, 'message')} (${omittedKinds.join(', ')})`,
    lifelines.mergedClients.length > 0 &&
      `Merged into one participant: ${formatTruncatedList(lifelines.mergedClients)}`,
    lifelines.omitted.length > 0 &&
      `Too many participants to show ${formatTruncatedList(lifelines.omitted)}: ${formatCount(selected - drawn, 'message')} omitted`,
  ].filter((comment) => comment !== false);
  return [
    ...comments.map(mermaidComment),
    'sequenceDiagram',
    'autonumber',
    ...participantDeclarations(lifelines.names, scenario.config),
  ].join('\n');
}

/**
 * Returns the lines of as many steps as fit within the size limit, followed by a note if any were
 * omitted.
 */
function truncateToFit(printed: readonly PrintedStep[], headerLength: number, over: string) {
  const lines: string[] = [];
  let remainingChars = MAX_DIAGRAM_CHARACTERS - TRUNCATION_NOTE_CHARACTERS - headerLength;
  let openBlocks = 0;
  for (const [index, { lines: added, atUs, depthChange }] of printed.entries()) {
    remainingChars -= added.reduce((sum, line) => sum + line.length + 1, 0);
    if (remainingChars < 0) {
      const omitted = printed.slice(index).reduce((sum, { messageCount }) => sum + messageCount, 0);
      const text = `Truncated at ${formatPosition(endOfInstant(atUs))}: ${formatCount(omitted, 'more message')} omitted`;
      lines.push(
        ...Array<string>(openBlocks).fill('end'),
        mermaidComment(text),
        `Note over ${over}: ${text}`,
      );
      return { lines, isTruncated: true };
    }
    lines.push(...added);
    openBlocks += depthChange;
  }
  return { lines, isTruncated: false };
}

/** A placeholder for a diagram with no messages, since Mermaid needs something to draw. */
const EMPTY_DIAGRAM_BODY: readonly string[] = ['participant W', 'Note over W: nothing was sent'];

const messageCountOf = (step: DiagramStep): number =>
  step.kind === 'fan' ? step.arrows.length : Number(step.kind === 'arrow');

function participantsOf(step: DiagramStep): readonly string[] {
  if (step.kind === 'arrow') return [step.arrow.from, step.arrow.to];
  return step.kind === 'fan' ? step.arrows.flatMap(({ from, to }) => [from, to]) : [step.over];
}

import type { AuroraEvent } from '../../sim/aurora/aurora-happening.ts';
import type { FlightKind } from '../../sim/aurora/view/view.ts';
import type { TxnId } from '../../sim/database/ids.ts';
import { err, ok, type Result } from '../../sim/engine/result.ts';
import { endOfInstant, type Micros } from '../../sim/engine/time.ts';
import { formatCount } from '../../text/format.ts';
import { printPosition } from '../position.ts';
import { clipped, shortList } from '../quoted.ts';
import type { Run } from '../run.ts';
import { spanText } from './arrows.ts';
import { comment } from './escaped.ts';
import { messagesOf, type Traces, tracesOf } from './ownership.ts';
import { castOf, declared, type Lifelines, nodeOfActor } from './places.ts';
import { type PrintedStep, Printer } from './printed.ts';
import { type DiagramPart, type DiagramStep, type Steps, stepsOf } from './steps.ts';

/** What a diagram is of: one transaction, or everything in a stretch of time, both ends included. */
export type SequenceSubject =
  | { readonly kind: 'transaction'; readonly txn: TxnId }
  | { readonly kind: 'range'; readonly fromUs: Micros; readonly toUs: Micros };

/** Mermaid refuses longer texts unless told otherwise (`maxTextSize`). */
export const MAX_DIAGRAM_CHARACTERS = 50_000;
/** What is kept free for saying that something was cut. */
const RESERVE = 600;
const LONGEST_LINK = 8_000;

/** Left out of a stretch of time, the least telling first: as much as it takes to fit. */
const SHEDDING: readonly (readonly FlightKind[])[] = [
  ['heartbeat'],
  ['heartbeat', 'gossip'],
  ['heartbeat', 'gossip', 'feedback', 'backup'],
];

/**
 * A Mermaid sequence diagram of what really happened in a run. The events are those of the run in their
 * order; the link is told in a comment, so that whoever sees the diagram can open its run.
 */
export function sequenceDiagram(
  events: readonly AuroraEvent[],
  run: Run,
  link: string,
  subject: SequenceSubject,
): Result<string> {
  if (subject.kind === 'transaction') {
    const traces = tracesOf(subject.txn, events);
    if (traces === null)
      return err(`Transaction ${subject.txn} has no writes in the recorded events.`);
    const owned = messagesOf(traces, events);
    return ok(new Diagram(run, link, titleOf(traces), traces, owned).of(events, []));
  }
  const { fromUs, toUs } = subject;
  if (toUs < fromUs) return err('The time range ends before it begins.');
  const within = events.filter(({ timeUs }) => fromUs <= timeUs && timeUs <= toUs);
  const title = `From ${printPosition(endOfInstant(fromUs))} to ${printPosition(endOfInstant(toUs))}`;
  const diagram = new Diagram(run, link, title, null, null);
  let text = '';
  for (const without of SHEDDING) {
    text = diagram.of(within, without);
    if (!diagram.wasCut) break;
  }
  return ok(text);
}

const titleOf = ({ txn, lsns }: Traces): string =>
  `Transaction ${txn}, redo records ${spanText([...lsns])}`;

/** One diagram being written. */
class Diagram {
  readonly #run: Run;
  readonly #link: string;
  readonly #title: string;
  readonly #traces: Traces | null;
  readonly #owned: DiagramPart['owned'];
  wasCut = false;

  constructor(
    run: Run,
    link: string,
    title: string,
    traces: Traces | null,
    owned: DiagramPart['owned'],
  ) {
    this.#run = run;
    this.#link = link;
    this.#title = title;
    this.#traces = traces;
    this.#owned = owned;
  }

  of(events: readonly AuroraEvent[], without: readonly FlightKind[]): string {
    const { hostsPerZone, pgclRule } = this.#run.scenario.config;
    const choice = { traces: this.#traces, owned: this.#owned, without: new Set(without) };
    const selected = stepsOf(events, choice, (id) => nodeOfActor(hostsPerZone, id));
    const cast = castOf(selected.steps.flatMap(placesIn));
    const printer = new Printer(cast, this.#traces?.tails ?? null, pgclRule);
    const printed = selected.steps.flatMap((step) => printer.print(step) ?? []);
    const drawn = printed.reduce((sum, { messages }) => sum + messages, 0);
    const head = this.#head(cast, selected, without, drawn);
    const [first] = cast.names;
    const body = first === undefined ? EMPTY : this.#fitted(printed, head.length, first);
    return `${[head, ...body].join('\n')}\n`;
  }

  #head(
    cast: Lifelines,
    { steps, shed }: Steps,
    without: readonly string[],
    drawn: number,
  ): string {
    const { scenario, seed } = this.#run;
    const selected = steps.reduce((sum, step) => sum + messagesIn(step), 0);
    const comments = [
      `Redoscope: ${clipped(scenario.title)}, seed ${seed}, all times simulated`,
      this.#title,
      this.#link.length > LONGEST_LINK
        ? 'The link to the run is too long to include here'
        : this.#link,
      'Redo records are ordered by send time, all other messages by arrival time',
      ...(shed > 0 ? [`Omitted: ${formatCount(shed, 'message')} (${without.join(', ')})`] : []),
      ...(cast.merged.length > 0 ? [`Merged into one participant: ${shortList(cast.merged)}`] : []),
      ...(cast.leftOut.length > 0
        ? [
            `Too many participants to show ${shortList(cast.leftOut)}: ${formatCount(selected - drawn, 'message')} omitted`,
          ]
        : []),
    ];
    return [
      ...comments.map(comment),
      'sequenceDiagram',
      'autonumber',
      ...declared(cast.names),
    ].join('\n');
  }

  /** As many steps as there is room for, and a word about the rest. */
  #fitted(printed: readonly PrintedStep[], headSize: number, over: string): readonly string[] {
    const lines: string[] = [];
    let remainingChars = MAX_DIAGRAM_CHARACTERS - RESERVE - headSize;
    let open = 0;
    this.wasCut = false;
    for (const [index, { lines: added, atUs, opens }] of printed.entries()) {
      remainingChars -= added.reduce((sum, line) => sum + line.length + 1, 0);
      if (remainingChars < 0) {
        this.wasCut = true;
        const left = printed.slice(index).reduce((sum, { messages }) => sum + messages, 0);
        const text = `Truncated at ${printPosition(endOfInstant(atUs))}: ${formatCount(left, 'more message')} omitted`;
        return [
          ...lines,
          ...Array<string>(open).fill('end'),
          comment(text),
          `Note over ${over}: ${text}`,
        ];
      }
      lines.push(...added);
      open += opens;
    }
    return lines;
  }
}

/** A diagram needs something to draw. */
const EMPTY: readonly string[] = ['participant W', 'Note over W: nothing was sent'];

const messagesIn = (step: DiagramStep): number =>
  step.kind === 'fan' ? step.arrows.length : Number(step.kind === 'arrow');

function placesIn(step: DiagramStep): readonly string[] {
  switch (step.kind) {
    case 'arrow':
      return [step.arrow.from, step.arrow.to];
    case 'fan':
      return step.arrows.flatMap(({ from, to }) => [from, to]);
    default:
      return [step.over];
  }
}

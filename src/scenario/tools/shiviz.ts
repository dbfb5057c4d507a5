import { formatPosition } from '../position.ts';
import type { Run } from '../run.ts';
import { toSingleLine } from '../sequence/mermaid-escape.ts';
import type { NodeEvent } from './node-events.ts';

/** How ShiViz finds its way in the log. In the first line of a file it is used without being asked for. */
const SHIVIZ_LINE_PATTERN = '(?<host>\\S+) (?<clock>{\\S+}) (?<time>\\S+) (?<event>.+)';

/** What each machine has heard of, in numbers of events: itself, and of all others through messages. */
type VectorClock = ReadonlyMap<string, number>;

/**
 * A log with vector clocks, for ShiViz: its pattern, a line that is empty because there is one run, and each
 * event. A machine that restarts keeps its clock.
 */
export function buildShivizLog(events: readonly NodeEvent[], run: Run, link: string): string {
  const { scenario, seed } = run;
  const head = [
    SHIVIZ_LINE_PATTERN,
    '',
    `# Redoscope: ${toSingleLine(scenario.title)}, seed ${seed}, all times simulated`,
    `# ${link}`,
  ];
  return `${[...head, ...formatLogLines(events)].join('\n')}\n`;
}

function formatLogLines(events: readonly NodeEvent[]): readonly string[] {
  const nodeClocks = new Map<string, VectorClock>();
  /** What the sender knew, by the number of the message: it travels with it. */
  const messageClocks = new Map<number, VectorClock>();
  return events.map(({ event, node, lines, received, sent }) => {
    const local = nodeClocks.get(node) ?? new Map<string, number>();
    const clock = mergeClocks(
      local,
      received === null ? undefined : messageClocks.get(received.order),
    );
    clock.set(node, (local.get(node) ?? 0) + 1);
    nodeClocks.set(node, clock);
    for (const { order } of sent) messageClocks.set(order, clock);
    const text = lines.map(({ sentence }) => toSingleLine(sentence)).join('; ');
    return `${node} ${JSON.stringify(Object.fromEntries(clock))} ${formatPosition(event)} ${text}`;
  });
}

function mergeClocks(local: VectorClock, other: VectorClock = new Map()): Map<string, number> {
  const clock = new Map(local);
  for (const [node, events] of other) clock.set(node, Math.max(events, clock.get(node) ?? 0));
  return clock;
}

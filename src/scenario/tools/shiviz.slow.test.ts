import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { AuroraEvent } from '../../sim/aurora/aurora-event.ts';
import { millis } from '../../sim/engine/time.ts';
import { DemonstrationRunner } from '../demonstrations/demonstration.testkit.ts';
import { runWithInjectionStrings, SAMPLE_LINK } from '../sequence/diagrams.testkit.ts';
import {
  destinationHost,
  faultyRunArbitrary,
  nodeEventsOf,
  terabyteRepair,
} from './faulty-run.testkit.ts';
import { buildShivizLog } from './shiviz.ts';

interface LogEntry {
  readonly host: string;
  readonly clock: Readonly<Record<string, number>>;
  readonly event: string;
  readonly simEvent: AuroraEvent;
}

/** Parses a log as ShiViz does, using the regular expression on its first line. */
function parseLog(log: string, { events }: DemonstrationRunner): readonly LogEntry[] {
  const [pattern = '', delimiter, ...lines] = log.trimEnd().split('\n');
  expect(delimiter).toBe('');
  const at = new Map(events.map((each) => [`${each.timeUs}.${each.n}`, each]));
  return lines.slice(2).map((line) => {
    const found = new RegExp(`^${pattern}$`).exec(line)?.groups ?? {};
    const { host = '', clock = '', time = '', event = '' } = found;
    const [, ms, us, n] = /^(\d+)\.(\d{3})ms\.(\d+)$/.exec(time) ?? [];
    const simEvent = at.get(`${Number(`${ms}${us}`)}.${n}`);
    if (simEvent === undefined) throw new Error(`No event of the run: ${line}`);
    return { host, clock: JSON.parse(clock), event, simEvent };
  });
}

/**
 * Returns the indexes of each event's causal past: earlier events on its node, the event that sent
 * its message, and their causal pasts.
 */
function causalPasts(entries: readonly LogEntry[]): readonly (readonly number[])[] {
  const pasts: (readonly number[])[] = [];
  const newest = new Map<string, number>();
  const sentIn = new Map<number, number>();
  for (const [index, { host, simEvent }] of entries.entries()) {
    const causes = [newest.get(host), sentIn.get(simEvent.envelope.order)];
    const past = causes.flatMap((cause) =>
      cause === undefined ? [] : [...(pasts[cause] ?? []), cause],
    );
    pasts.push([...new Set(past)].toSorted((a, b) => a - b));
    newest.set(host, index);
    for (const { order } of simEvent.sent) sentIn.set(order, index);
  }
  return pasts;
}

/**
 * Returns the indexes of the events that happened before the given one, according to their vector
 * clocks.
 */
const predecessorsByClock = (
  entries: readonly LogEntry[],
  { clock }: LogEntry,
  ownIndex: number,
): readonly number[] =>
  entries.flatMap((a, i) =>
    i !== ownIndex && (a.clock[a.host] ?? 0) <= (clock[a.host] ?? 0) ? [i] : [],
  );

describe('a ShiViz log', () => {
  it("has vector clocks that match the run's happens-before relation", async () => {
    const property = fc.property(faultyRunArbitrary, fc.nat(6), (runner, fromMs) => {
      const entries = parseLog(
        buildShivizLog(nodeEventsOf(runner, millis(fromMs)), runner.run, SAMPLE_LINK),
        runner,
      );
      const pasts = causalPasts(entries);
      for (const [index, each] of entries.entries())
        expect(predecessorsByClock(entries, each, index)).toEqual(pasts[index]);
    });
    await fc.assert(property, { numRuns: 12 });
  });

  it("numbers each node's events consecutively from 1, even across restarts", async () => {
    const property = fc.property(faultyRunArbitrary, fc.nat(6), (runner, fromMs) => {
      const counts = new Map<string, number>();
      const log = buildShivizLog(nodeEventsOf(runner, millis(fromMs)), runner.run, SAMPLE_LINK);
      for (const { host, clock } of parseLog(log, runner)) {
        counts.set(host, (counts.get(host) ?? 0) + 1);
        expect(clock[host]).toBe(counts.get(host));
      }
    });
    await fc.assert(property, { numRuns: 12 });
  });

  it('logs each message at its receiver, or at "dropped" if it was not accepted', async () => {
    const property = fc.property(faultyRunArbitrary, (runner) => {
      const entries = parseLog(
        buildShivizLog(nodeEventsOf(runner), runner.run, SAMPLE_LINK),
        runner,
      );
      const hosts = new Map(entries.map(({ host, simEvent }) => [simEvent.count, host]));
      const misplaced = runner.events.filter(({ count, envelope, accepted }) => {
        const destination = destinationHost(runner, envelope);
        return destination !== null && hosts.get(count) !== (accepted ? destination : 'dropped');
      });
      expect(misplaced).toEqual([]);
    });
    await fc.assert(property, { numRuns: 13, examples: [[terabyteRepair()]] });
  });

  it('describes events as the event list does, and links to the run', () => {
    const runner = new DemonstrationRunner('first-write').runToMs(2);
    const log = buildShivizLog(nodeEventsOf(runner), runner.run, SAMPLE_LINK);
    expect(log.split('\n').slice(2, 4)).toEqual([
      '# Redoscope: First write, seed 41, all times simulated',
      `# ${SAMPLE_LINK}`,
    ]);
    expect(log).toMatch(
      /^W \{"W":10,.*"B2":2\} 1\.335ms\.1 B2 acks LSN 1003: 4 of 6, write quorum reached; .*Writer acknowledges the commit/m,
    );
  });

  it('has one line per event, even if user input contains line breaks', () => {
    const runner = runWithInjectionStrings();
    const events = nodeEventsOf(runner);
    expect(parseLog(buildShivizLog(events, runner.run, SAMPLE_LINK), runner)).toHaveLength(
      events.length,
    );
  });
});

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { DemonstrationRunner } from '../demonstrations/demonstration.testkit.ts';
import { parseScenarioFile } from '../files/file.ts';
import { decodeRunFile } from '../files/run-file-text.ts';
import { encodeLink } from '../links/link.ts';
import { SAMPLE_LINK } from '../sequence/diagrams.testkit.ts';
import {
  destinationHost,
  faultyRunArbitrary,
  nodeEventsOf,
  terabyteRepair,
} from './faulty-run.testkit.ts';
import { buildPerfettoTrace } from './perfetto.ts';
import {
  type DecodedPerfettoTrace,
  type DecodedTrackEvent,
  decodePerfettoTrace,
} from './trace.testkit.ts';

const traceOf = (runner: DemonstrationRunner): DecodedPerfettoTrace =>
  decodePerfettoTrace(buildPerfettoTrace(nodeEventsOf(runner), runner.run, SAMPLE_LINK));

/**
 * Pairs begin and end events into slices with durations. Fails if two slices overlap on one track.
 */
function slicesOf({
  events,
}: DecodedPerfettoTrace): readonly (DecodedTrackEvent & { readonly tookNs: number })[] {
  const open = new Map<number, DecodedTrackEvent>();
  return events.flatMap((event) => {
    const begun = open.get(event.track);
    if (event.type === 'begin') {
      expect(begun).toBeUndefined();
      open.set(event.track, event);
    }
    if (event.type !== 'end' || begun === undefined) return [];
    open.delete(event.track);
    return [{ ...begun, tookNs: event.atNs - begun.atNs }];
  });
}

describe('a Perfetto trace', () => {
  it('reopens its run', () => {
    const runner = new DemonstrationRunner('first-write').runToMs(2.1);
    const { run } = runner;
    const link = encodeLink({ run, at: { timeUs: 2_100, n: 0 }, play: false, title: '', ui: {} });
    const file = decodeRunFile(buildPerfettoTrace(nodeEventsOf(runner), run, link));
    expect(file.ok && parseScenarioFile(file.value)).toMatchObject({
      value: { run, at: { timeUs: 2_100 } },
    });
  });

  it('has a track for each node, grouped by Availability Zone', () => {
    const { tracks } = traceOf(new DemonstrationRunner('first-write').runToMs(2.1));
    const groups = tracks.filter(({ parent }) => parent === 0);
    const tracksByGroup = groups.map(({ uuid, name }) => [
      name,
      [...new Set(tracks.filter(({ parent }) => parent === uuid).map((track) => track.name))],
    ]);
    expect(Object.fromEntries(tracksByGroup)).toEqual({
      'Availability Zone A': ['W', 'W: records not yet durable', 'A1', 'A2'],
      'Availability Zone B': ['R1', 'R1: replica lag', 'B1', 'B2'],
      'Availability Zone C': ['R2', 'R2: replica lag', 'C1', 'C2'],
      Clients: ['load', 'app1'],
      Services: ['control'],
    });
    expect(groups[0]?.description).toBe(
      `Redoscope: First write, seed 41, all times simulated. ${SAMPLE_LINK}`,
    );
  });

  it('gives disk writes and commit waits their simulated durations, in nanoseconds', () => {
    const runner = new DemonstrationRunner('busy').runToMs(12);
    const intervals = slicesOf(traceOf(runner)).map(({ atNs, tookNs }) => `${atNs} ${tookNs}`);
    const stored = runner
      .notesOfType('persisted')
      .map(({ atUs, diskUs }) => [atUs - diskUs, diskUs]);
    const waited = runner
      .notesOfType('commit-returned')
      .map((note) => [note.atUs - note.waitedUs, note.waitedUs]);
    expect(waited.length).toBeGreaterThan(3);
    expect(intervals).toEqual(
      expect.arrayContaining(
        [...stored, ...waited].map(([us, durationUs]) => `${us}000 ${durationUs}000`),
      ),
    );
  });

  it('has a flow from sender to receiver for every message that crosses the network', async () => {
    const property = fc.property(faultyRunArbitrary, (runner) => {
      const trace = traceOf(runner);
      slicesOf(trace);
      const nameOf = new Map(trace.tracks.map(({ uuid, name }) => [uuid, name]));
      const sent = new Map(
        trace.events.flatMap((event) => event.flows.map((flow) => [flow, event])),
      );
      const arrows = trace.events.flatMap(({ track, type, atNs, terminatingFlows }) =>
        terminatingFlows.map((flow) => {
          // Perfetto draws a flow arrow to the start of its target, so the target must be an
          // instant event.
          expect(type).toBe('instant');
          expect(sent.get(flow)?.atNs).toBeLessThan(atNs);
          return `${flow} at ${Math.floor(atNs / 1_000)} on ${nameOf.get(track)}`;
        }),
      );
      const messages = runner.events.flatMap(({ envelope, accepted, timeUs }) => {
        const host = destinationHost(runner, envelope);
        const on = accepted ? host : 'dropped';
        return host === null ? [] : [`${envelope.order} at ${timeUs} on ${on}`];
      });
      expect(arrows.toSorted()).toEqual(messages.toSorted());
    });
    await fc.assert(property, { numRuns: 13, examples: [[terabyteRepair()]] });
  });

  it('has a counter of non-durable records that reaches zero', () => {
    const runner = new DemonstrationRunner('first-write').runToMs(2);
    const { tracks, events } = traceOf(runner);
    const track = tracks.find(({ name }) => name === 'W: records not yet durable')?.uuid;
    const samples = events.filter((event) => event.track === track);
    expect(samples.map(({ atNs, value }) => [atNs, value])).toEqual([[1_335_000, 0]]);
  });

  it('never places two instant events at the same time on one track', () => {
    const runner = new DemonstrationRunner('crash-recovery').runToMs(260);
    const instants = traceOf(runner).events.filter(({ type }) => type === 'instant');
    const positions = instants.map(({ track, atNs }) => `${track} ${atNs}`);
    expect(new Set(positions).size).toBe(positions.length);
  });
});

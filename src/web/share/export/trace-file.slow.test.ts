import { describe, expect, it, vi } from 'vitest';
import { createPausedTestApp } from '../../../app/app.testkit.ts';
import { millis } from '../../../sim/engine/time.ts';
import { buildTraceFile } from './trace-file.ts';

const LINK = 'https://example.test/#v1';

const playerAt = async (ms: number) => {
  const { app, api } = await createPausedTestApp();
  await api.seek(millis(ms));
  return app.player;
};

describe('buildTraceFile', () => {
  it('includes the events up to the playhead', async () => {
    const file = await buildTraceFile(await playerAt(12), LINK, 'shiviz');
    expect(file?.description).toMatch(
      /^Saved for ShiViz: all events from 0\.000 ms to 1[01]\.\d+ ms\.$/,
    );
    expect(file?.content).toContain(`# ${LINK}\n`);
  });

  it('keeps the most recent events if there are more than the viewer accepts', async () => {
    const { description = '', content = '' } =
      (await buildTraceFile(await playerAt(400), LINK, 'shiviz')) ?? {};
    expect(description).toMatch(/from [1-9]\d+\.\d+ ms to 39\d\.\d+ ms\.$/);
    expect(String(content).trimEnd().split('\n')).toHaveLength(2_004);
  });

  it('covers the loop range if one is set', async () => {
    const player = await playerAt(12);
    player.setLoop({ fromUs: millis(2), toUs: millis(4) });
    expect((await buildTraceFile(player, LINK, 'perfetto'))?.description).toMatch(
      /from 2\.\d+ ms to 3\.\d+ ms\.$/,
    );
  });

  it('reads only the recent events of a long loop range', async () => {
    const player = await playerAt(2_000);
    player.setLoop({ fromUs: 0, toUs: millis(2_000) });
    vi.spyOn(player, 'cachedRange').mockReturnValue({
      from: player.count() - 100,
      to: player.count(),
    });
    const [eventsSpy, eventAtSpy] = [vi.spyOn(player, 'events'), vi.spyOn(player, 'eventAt')];
    expect((await buildTraceFile(player, LINK, 'shiviz'))?.description).toMatch(
      /to (1\.99\d|2\.000) s\.$/,
    );
    const readCount =
      eventsSpy.mock.results.flatMap(({ value }) => value).length + eventAtSpy.mock.calls.length;
    expect(readCount).toBeLessThan(player.count() / 2);
  });

  it('exports events even if the playhead is far before the cached range', async () => {
    const player = await playerAt(12);
    vi.spyOn(player, 'cachedRange').mockReturnValue({ from: 1_000_000, to: 1_032_000 });
    expect((await buildTraceFile(player, LINK, 'shiviz'))?.description).toMatch(
      /from 0\.000 ms to 1[01]\.\d+ ms\.$/,
    );
  });

  it('reports its progress, and ends when the report throws', async () => {
    const fractions: number[] = [];
    const file = buildTraceFile(await playerAt(12), LINK, 'perfetto', async (fraction) => {
      if (fraction > 0.5) throw new Error('Canceled');
      fractions.push(fraction);
    });
    await expect(file).rejects.toThrow('Canceled');
    expect(fractions.at(-1)).toBeGreaterThan(0.4);
  });

  it('returns null if the range has no events', async () => {
    const player = await playerAt(12);
    player.setLoop({ fromUs: 10, toUs: 200 });
    expect(await buildTraceFile(player, LINK, 'perfetto')).toBeNull();
  });
});

import { pairs } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { boundsOf } from '../../../graphics/scene/cluster/subject/bounds.ts';
import { clusterViewportIn } from '../../../graphics/scene/cluster/viewport.ts';
import type { RectItem } from '../../../graphics/scene/drawing/display-list.ts';
import { overlaps } from '../../../graphics/scene/drawing/geometry.ts';
import { estimateTextWidth } from '../../../graphics/scene/measure.testkit.ts';
import { sceneItems } from '../../../graphics/scene/texts.testkit.ts';
import { sceneColors } from '../../../graphics/scene/theme/scene-colors.ts';
import { FRAME_MS, play, type Script } from '../clock/play.testkit.ts';
import { createScreenPicture } from '../picture.ts';

async function watch(script: Script, seconds: number) {
  const { presenter, player, frames } = await play(script);
  presenter.setOptions({ isHome: true });
  return Array.from({ length: (seconds * 1_000) / FRAME_MS }, () => {
    frames.advance(FRAME_MS, FRAME_MS);
    return { screen: presenter.screen(), shownUs: player.shownUs(), rateUs: player.rateUs() };
  });
}

const healthy = await watch([], 28);
const afterKill = await watch(['A1'], 4);

describe.each([
  { widthPx: 1_167, heightPx: 560 },
  { widthPx: 393, heightPx: 355 },
])('free play at $widthPx px', (size) => {
  const [render, viewport] = [createScreenPicture(estimateTextWidth), clusterViewportIn(size)];
  const style = { theme: 'light', isPlaying: true, reducedMotion: false, hasMenus: true } as const;
  function draw({ screen, ...time }: (typeof healthy)[number]) {
    const items = sceneItems(render(screen, viewport, { ...style, ...time }).scene);
    const text = (id: RegExp): string =>
      items
        .flatMap((item) => (item.kind === 'text' && id.test(item.id) ? item.text : []))
        .join(' ');
    const word = (id: RegExp): string => text(id).replace(/[“”]/g, '');
    const records = screen.model.flights
      .filter(({ kind, count }) => count > 0 && (kind === 'redo' || kind === 'stream'))
      .flatMap(({ id }) => items.filter((item) => item.id === `${id}.glyph`).map(boundsOf));
    return { items, text, word, records, page: word(/^R1\.page-value/) };
  }
  const frames = healthy.map(draw);
  const changes = pairs(frames).filter(([a, b]) => a.page !== b.page);

  it('changes the replica’s row only with a record that has waited beside the page', () => {
    const applied = pairs(frames.slice(0, -8)).filter(
      ([a, b]) => a.page && b.page && a.page !== b.page,
    );
    expect(applied.length).toBeGreaterThan(1);
    for (const [before, after] of applied) {
      expect(before.word(/^R1\.activity-record/)).toBe(after.page);
      expect(before.text(/^R1\./)).toContain('waits');
      expect(before.text(/\.notice/)).toBe('durable');
      expect(frames[frames.indexOf(after) + 8]?.text(/^R1\./)).toContain('applied');
    }
  });

  it('keeps the replica’s record amber for as long as it waits', () => {
    const fillsWhile = (label: string) =>
      new Set(
        frames
          .filter(({ text }) => text(/^R1\./).includes(label))
          .map(
            ({ items }) => (items.find(({ id }) => id === 'R1.activity-record') as RectItem).fill,
          ),
      );
    const { redo, ack } = sceneColors('light');
    expect(fillsWhile('waits')).toEqual(new Set([redo]));
    expect(fillsWhile('applied')).toEqual(new Set([ack]));
  });

  it('says that the page was evicted, and draws no record that it skips', () => {
    const [, evicted] = changes.find(([, b]) => !b.page)!;
    const later = frames.slice(frames.indexOf(evicted)).slice(0, 15);
    for (const { text } of later) expect(text(/^R1\./)).toMatch(/evicted (to make|for) room/);
    const skipping = frames.filter(
      (_, k) =>
        healthy[k]?.screen.model.zones[1]?.instances[0]?.memory?.activity?.kind === 'skipped',
    );
    expect(later.some((frame) => skipping.includes(frame))).toBe(true);
    for (const { text } of skipping) {
      expect(text(/^R1\.activity-record/)).toBe('');
      expect(text(/^R1\./)).toContain('not in memory');
    }
  });

  it('covers no record with another, or with a label', () => {
    const all = [...frames, ...afterKill.map(draw)];
    expect(all.some(({ records, text }) => records.length > 5 && text(/^subject/))).toBe(true);
    for (const { items, records } of all) {
      const labels = items.filter(({ id }) => /^subject\.plate|\.tag$|^wire.*label/.test(id));
      const boxes = [...records, ...labels.map(boundsOf)];
      expect(records.filter((a) => boxes.some((b) => a !== b && overlaps(a, b)))).toEqual([]);
    }
  });
});

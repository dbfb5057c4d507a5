import { range } from 'd3-array';
import { bottom, rect, right } from '../drawing/geometry.ts';
import type { PictureSize } from '../drawing/picture.ts';
import type { Lsn } from '../drawing/view-types.ts';
import { createCanvasFont } from '../theme/fonts.ts';
import type { LogFigure } from './log-figure.ts';

const MAX_SIZE_PX = { w: 1_216, h: 640 };
/** The space around the logs. In a narrow picture, a band's label goes above its rows. */
const SPACE_PX = {
  wide: { margin: 48, label: 176, header: 4, name: 44, scl: 244, font: 14 },
  narrow: { margin: 16, label: 8, header: 18, name: 24, scl: 64, font: 12 },
};

export type LogsLayout = ReturnType<typeof layoutLogs>;

/** Reserves the space for the solution too, so that nothing moves when it appears. */
export function layoutLogs({ spans, bands }: LogFigure, { widthPx, heightPx }: PictureSize) {
  const isWide = widthPx >= 900;
  const space = SPACE_PX[isWide ? 'wide' : 'narrow'];
  const w = Math.min(MAX_SIZE_PX.w, widthPx - space.margin);
  const h = Math.min(MAX_SIZE_PX.h, heightPx);
  const x = (widthPx - w) / 2;
  const markers = rect(x, (heightPx - h) / 2, w, h > 440 ? 30 : 24);
  const brackets = rect(x, bottom(markers), w, 26);
  const legend = rect(x, markers.y + h - 20, w, 20);
  const axis = rect(x, legend.y - 24, w, 24);
  const body = rect(x, bottom(brackets), w, axis.y - bottom(brackets));
  const gap = h > 440 ? 8 : 4;
  const bandPx = (body.h + gap) / bands.length;
  const nameX = x + space.label;
  const [logLeft, logRight] = [nameX + space.name, right(body) - space.scl];
  const lsns = spans.flatMap(({ first, last }) => range(first, last + 1));
  const pitch = (logRight - logLeft) / lsns.length;
  return {
    isWide,
    markers,
    brackets,
    body,
    axis,
    legend,
    nameX,
    logLeft,
    logRight,
    sclX: logRight + (isWide ? 20 : 2),
    lsns,
    pitch,
    xOf: (lsn: Lsn): number => Math.round(logLeft + Math.max(0, lsns.indexOf(lsn) + 0.5) * pitch),
    fonts: {
      label: createCanvasFont('ui', space.font, 500),
      strong: createCanvasFont('ui', space.font, 650),
      name: createCanvasFont('ui', isWide ? 17 : 13, 700),
      lsn: createCanvasFont('mono', space.font, 500),
    },
    bands: bands.map((band, i) => {
      const box = rect(x, body.y + i * bandPx, w, bandPx - gap);
      const rowPx = (box.h - space.header - 2) / band.rows.length;
      const rows = band.rows.map((row, k) => ({
        row,
        box: rect(x, box.y + space.header + k * rowPx, w, rowPx),
      }));
      return { band, box, rows };
    }),
  };
}

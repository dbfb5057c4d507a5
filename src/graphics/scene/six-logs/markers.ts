/** Draws LSNs such as the VDL as labeled lines across all logs. */
import { sum } from 'd3-array';
import type { SixLogs } from '../../../analysis/history/recovery-logs-types.ts';
import { bottom, clamp, rect, right } from '../drawing/geometry.ts';
import type { Pen } from '../drawing/pen.ts';
import type { Lsn } from '../drawing/view-types.ts';
import { baselineIn, type SixLogsLayout } from './layout.ts';

export interface Marker {
  readonly name: string;
  /** A result is solid and green. Other markers are dashed. */
  readonly isResult: boolean;
  readonly lsn: Lsn;
  readonly text: string;
}

/** The labels of the two markers, from the longest wording to the shortest. */
const WORDINGS = [
  ['VDL before the crash:', 'recomputed VDL:'],
  ['old VDL:', 'recomputed VDL:'],
  ['old VDL:', 'new VDL:'],
] as const;

/** Returns the markers from left to right. If commits were lost, the new VDL comes first. */
function markersOf(
  { vdlBeforeCrash, recovery }: SixLogs,
  [before, after]: (typeof WORDINGS)[number],
): readonly Marker[] {
  if (recovery.vdl !== null && recovery.vdl === vdlBeforeCrash)
    return [
      {
        name: 'new-vdl',
        lsn: recovery.vdl,
        text: `${after} ${recovery.vdl} (unchanged)`,
        isResult: true,
      },
    ];
  const marker = (name: Marker['name'], lsn: Lsn | null, label: string): Marker[] =>
    lsn === null ? [] : [{ name, lsn, text: `${label} ${lsn}`, isResult: name === 'new-vdl' }];
  return [
    ...marker('old-vdl', vdlBeforeCrash, before),
    ...marker('new-vdl', recovery.vdl, after),
  ].sort((a, b) => a.lsn - b.lsn);
}

const labelWidth = (pen: Pen, { fonts }: SixLogsLayout, { text }: Marker): number =>
  pen.measure(text, fonts.strong.font) + fonts.strong.size * 1.5;

/** Draws the VDL before the crash and the recomputed VDL. */
export function drawVdlMarkers(pen: Pen, logs: SixLogs, layout: SixLogsLayout): void {
  const { markers: strip, xOf } = layout;
  const widthOf = (marker: Marker): number => labelWidth(pen, layout, marker);
  const candidates = WORDINGS.slice(layout.isBrief ? -1 : 0).map((wording) =>
    markersOf(logs, wording),
  );
  // Each label must be able to reach its own line.
  const fits = (each: readonly Marker[]): boolean =>
    sum(each, widthOf) <= strip.w &&
    each.every(
      ({ lsn }, i) =>
        strip.x + sum(each.slice(0, i), widthOf) < xOf(lsn) &&
        right(strip) - sum(each.slice(i + 1), widthOf) > xOf(lsn),
    );
  drawMarkers(pen, candidates.find(fits) ?? candidates.at(-1) ?? [], layout);
}

/** Draws one or two markers, given from left to right. */
export function drawMarkers(pen: Pen, markers: readonly Marker[], layout: SixLogsLayout): void {
  const { colors } = pen;
  const { markers: strip, fonts, body, xOf } = layout;
  const widthOf = (marker: Marker): number => labelWidth(pen, layout, marker);
  // Two labels that are too close to be centered on their lines meet between the lines.
  const middle = sum(markers, ({ lsn }) => xOf(lsn)) / markers.length;
  let minX = strip.x;
  markers.forEach((marker, i) => {
    const { name, lsn, text, isResult } = marker;
    const [x, w] = [xOf(lsn), widthOf(marker)];
    const stroke = isResult
      ? { stroke: colors.ackStroke, width: 3 }
      : { stroke: colors.tick, width: 1.5, dash: [4, 4] };
    pen.lines(`${name}-line`, 'mark', [x, bottom(strip), x, bottom(body)], {
      ...stroke,
      cap: 'butt',
    });
    if (strip.h === 0) return;
    const preferredX = i < markers.length - 1 ? Math.min(x - w / 2, middle - w) : x - w / 2;
    const maxX = right(strip) - sum(markers.slice(i), widthOf);
    const box = rect(clamp(preferredX, minX, maxX), strip.y, w, strip.h);
    minX = right(box);
    if (isResult) pen.rect(`${name}-chip`, 'chip', box, 6, { fill: colors.ack }, 0.16);
    pen.text(name, text, box.x + w / 2, baselineIn(box, fonts.strong), {
      face: isResult ? fonts.strong : fonts.label,
      fill: isResult ? colors.ackText : colors.muted,
      align: 'center',
    });
  });
}
